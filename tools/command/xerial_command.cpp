// SPDX-License-Identifier: MIT
// kparse xerial: snappy in the framing of snappy-java, written and read.
#include <algorithm>
#include <cerrno>
#include <vector>

#include "base/support/format.h"
#include "platform/files.h"
#include "process/words.h"
#include "command/shared/byte_input.h"
#include "options/command.h"
#include "options/option_kinds.h"
#include "options/parse.h"
#include "paste/paste.h"
#include "paste/readings.h"
#include "paste/recognise.h"
#include "checks/diagnose/snappy_payload.h"
#include "checks/lint/records/bad_batches.h"
#include "kparse/compress.h"
#include "kparse/convert.h"
#include "kparse/framing.h"
#include "analysis/render/human.h"

namespace kparse::cli {
namespace {

constexpr std::int32_t swapped_one = 0x01000000;
constexpr std::size_t xerial_header_size = 16;

std::string_view as_text(Bytes b) { return text(b); }

/// The blocks of a xerial stream that has been read without error.
struct Blocks final : FramingVisitor {
  std::vector<std::size_t> sizes;  ///< Of the first ones, as compressed.
  std::size_t count = 0, largest = 0, surplus = 0, streams = 0;

  explicit Blocks(Bytes stream) {
    sizes.reserve(listed);
    (void)read_framing(Codec::snappy, stream, *this);  // Only gzip can fail.
  }

  void part(const FramingPart& p) noexcept override {
    if (p.kind == FramingPart::Kind::unreadable) surplus = p.size;
    if (p.kind == FramingPart::Kind::xerial_magic) ++streams;
    if (p.kind != FramingPart::Kind::data) return;
    if (++count <= listed) sizes.push_back(p.size);
    largest = std::max(largest, p.size);
  }

  [[nodiscard]] std::string text() const {
    if (count == 0) return "0 blocks";
    return format_text("{} block{} of {}{} compressed bytes{}", count, count == 1 ? "" : "s", join_text(sizes, ", "),
                       count > listed ? ", ..." : "", count > listed ? format_text(" (at most {})", largest) : "");
  }

  static constexpr std::size_t listed = 16;
};

class XerialCommand final : public Command {
 public:
  CommandInfo info() const override {
    return {.summary = "Compress or decompress snappy in Java's xerial framing",
            .examples =
                "  kparse xerial encode payload.bin --output payload.snappy\n"
                "  kparse xerial decode payload.snappy        detects framed and raw data\n"
                "  kparse xerial encode --block-size 1K < in > out    as Java producers 0.8.2 to 0.10.2 did\n"
                "  kparse xerial decode --hex <<< '82534e415050590000000001000000010000000705 10 68656c6c6f'\n",
            .formats = {},
            .takes = Takes::limits,
            .writes = Content::bytes,
            .short_help = "--output --hex --block-size --raw"};
  }

  void declare(OptionTable& table) override {
    add_text(table, {"what", "encode|decode", "encode or decode"}, what_);
    add_text(table, {"input", "FILE|-", "A file, or - for standard input (the default). decode also takes pasted bytes, as kparse decode does"}, input_)
        .input([this] { return Paths{input_}; });
    add_text(table, {"--block-size", "SIZE", "The largest block before compression (default: 32K)"}, block_size_);
    add_flag(table, "--raw", raw_, "Write one block without framing, as librdkafka does");
    add_flag(table, "--little-endian", little_endian_,
             "Write the version fields in little-endian order, as Redpanda once did");
    add_flag(table, "--hex", hex_, "Input and output are hex digits");
  }

  int run(Context& context) override {
    if (what_ != "encode" && what_ != "decode")
      return usage_error(context, "xerial",
                         what_.empty() ? "encode or decode?" : format_text("'{}' is neither encode nor decode", what_));
    const bool encoding = what_ == "encode";
    if (!encoding && (raw_ || little_endian_ || !block_size_.empty()))
      return usage_error(context, "xerial", "--block-size, --raw and --little-endian go with encode only");
    if (raw_ && (little_endian_ || !block_size_.empty()))
      return usage_error(context, "xerial", "--raw has no framing: neither --block-size nor --little-endian");
    CompressOptions how{.xerial = !raw_};
    if (!block_size_.empty()) {
      const auto size = parse_size(block_size_);
      if (!size || *size == 0 || *size > (512u << 20))
        return usage_error(context, "xerial",
                           format_text("--block-size: '{}' is not a size from 1 to 512M", block_size_));
      how.xerial_block = static_cast<std::uint32_t>(*size);
    }
    if (little_endian_) how.xerial_version = how.xerial_compatible = swapped_one;

    std::string content;
    const InputFile in = open_input(input_);
    if (!in || !read_all(in.get(), content)) {
      const int error = errno;
      // Short names such as 20240101 are valid hex too.
      const auto hex = parse_hex(input_);
      Scratch scratch;
      const bool may_be_a_name = input_.empty() || (hex && hex->size() < 8 && decompressed(context, *hex, scratch).error);
      pasted_ = !encoding && (error == ENOENT || error == ENAMETOOLONG) && !may_be_a_name && read_paste(input_).recognised;
      if (pasted_) return decode_paste(context, read_paste(input_));
      context.diagnostics.error(name(), platform::error_text(error));
      return status_input;
    }
    const Bytes bytes = bytes_of(content);
    if (auto parsed = hex_ ? parse_hex(as_text(bytes)) : std::nullopt)
      return encoding ? encode(context, *parsed, how) : decode(context, *parsed);
    if (encoding && hex_) {
      context.diagnostics.error(name(), "not hex digits, two for each byte");
      return status_findings;
    }
    if (encoding) return encode(context, bytes, how);
    // A raw block may consist of printable characters only.
    if (likeness(context, bytes) > 0) return decode(context, bytes);
    const PasteResult paste = read_pasted_file(std::string(as_text(bytes)));
    const bool is_paste = hex_ || (paste.recognised && recognise_bytes(bytes).advice.empty());
    const bool is_other_text = !paste.recognised && recognise_bytes(bytes).advice.empty();
    return is_paste || is_other_text ? decode_paste(context, paste) : decode(context, bytes);
  }

 private:
  [[nodiscard]] std::string name() const {
    if (pasted_) return "";
    return input_ == "-" ? "standard input" : input_;
  }

  static Decompressed decompressed(const Context& context, Bytes bytes, Scratch& scratch) {
    return decompress(Codec::snappy, bytes, scratch, {.max_out = context.options.max_batch, .max_ratio = context.options.max_ratio});
  }

  /// 2 for xerial framing, 1 for a whole raw block, and otherwise 0.
  static int likeness(const Context& context, Bytes bytes) {
    if (recognise_bytes(bytes).kind == Recognised::Kind::xerial) return 2;
    Scratch scratch;
    return decompressed(context, bytes, scratch).error ? 0 : 1;
  }

  int decode_paste(Context& context, const PasteResult& result) {
    if (result.readings.empty()) {
      context.diagnostics.error(name(), result.recognised ? result.error : "this is text, but not hex, a hex dump, base64 or a byte array");
      return status_findings;
    }
    const auto joined = [](const Paste& paste) { return join_text(paste.chunks, ""); };
    const Paste& best = *std::ranges::max_element(result.readings, {}, [&](const Paste& paste) { return likeness(context, bytes_of(joined(paste))); });
    if (!best.warning.empty()) context.diagnostics.warning(name(), best.warning);
    return decode(context, bytes_of(joined(best)));
  }

  int failed(Context& context, const Mistake& mistake) const {
    std::string place = format_text("at byte {}", mistake.offset);
    if (!mistake.expected.empty()) place += (mistake.length == 0 ? ": insert " : ": should be ") + mistake.expected;
    context.diagnostics.error(name(), format_text("{} ({})", mistake.message, place));
    return status_findings;
  }

  void write(Context& context, Bytes bytes) const {
    if (!hex_) return context.out.write(as_text(bytes));
    context.out.write(to_hex(bytes));
    context.out.write('\n');
  }

  int encode(Context& context, Bytes bytes, const CompressOptions& how) {
    Scratch scratch;
    Writer out;
    if (const Error e = compress(Codec::snappy, bytes, scratch, out, how)) {
      context.diagnostics.error(name(), e.code == Code::noMemory ? "out of memory" : "too large for snappy");
      return status_findings;
    }
    write(context, out.view());
    return status_done;
  }

  int decode(Context& context, Bytes bytes) {
    Scratch scratch;
    const Decompressed out = decompressed(context, bytes, scratch);
    const Recognised other = out.error ? recognise_bytes(bytes) : Recognised{};
    const Mistake mistake = out.error ? diagnose::diagnose_snappy(bytes, out.error) : Mistake{};
    const bool is_explained = out.error && mistake.kind != "unexplained";
    if (!other.advice.empty() && other.kind != Recognised::Kind::xerial) {
      context.diagnostics.error(name(), other.advice);
      return status_findings;
    }
    // With a mistake in the header, other bytes are where the versions should be.
    const bool has_versions = !is_explained || mistake.offset >= xerial_header_size;
    if (const std::string unusual = unusual_xerial_versions(bytes); has_versions && !unusual.empty())
      context.diagnostics.warning(name(), unusual);
    write(context, out.data);
    if (out.error) {
      if (!out.data.empty()) context.files->mark_incomplete("the input is damaged");
      return failed(context, mistake);
    }
    if (!out.xerial) {
      context.diagnostics.detail(name(), format_text("one raw block, {} bytes", out.data.size()));
      return status_done;
    }
    const Blocks blocks(bytes);
    const auto warn = [&](const std::string& what, lint::BadBatch kind) {
      context.diagnostics.warning(name(), what + '.' + lint::BatchEffect().add(kind).of_consumers());
    };
    if (blocks.streams > 1)
      warn(format_text("the data has {} concatenated xerial streams", blocks.streams), lint::BadBatch::xerial_streams);
    if (blocks.surplus > 0)
      warn(format_text("the last block is followed by stray bytes ({})", blocks.surplus),
           lint::BadBatch::bytes_after_xerial);
    context.diagnostics.detail(name(), format_text("xerial framing, {} bytes in {}", out.data.size(), blocks.text()));
    return status_done;
  }

  std::string what_, input_ = "-", block_size_;
  bool raw_ = false, little_endian_ = false, hex_ = false;
  bool pasted_ = false;  ///< `input_` has the bytes, and names no file.
};

}  // namespace

std::unique_ptr<Command> make_xerial_command() { return std::make_unique<XerialCommand>(); }

}  // namespace kparse::cli
