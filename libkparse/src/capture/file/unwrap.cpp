// SPDX-License-Identifier: MIT
#include "capture/file/unwrap.h"

#include <algorithm>
#include <array>
#include <cstring>
#include <utility>

#include "capture/file/archive.h"
#include "capture/file/archive_index.h"

namespace kparse::capture {
namespace {

/// Reads until the bytes are enough to tell what they are. A pipe may have no more than a pcap header for now.
std::vector<std::uint8_t> read_head(ByteSource& source, std::size_t size) {
  std::vector<std::uint8_t> head(size);
  std::size_t filled = 0;
  for (std::size_t got = 1; got > 0 && filled < size && !starts_capture(Bytes(head).first(filled)) &&
                            leading_text_size(Bytes(head).first(filled)) == 0;
       filled += got)
    got = source.read(head.data() + filled, filled < 4 ? 4 - filled : size - filled);
  head.resize(filled);
  return head;
}

std::string too_large(const DecompressLimits& limits) {
  return "the archive expands to more than " + std::to_string(limits.max_out) +
         " bytes (raise --max-batch, or extract it first)";
}

/// What macOS adds to archives.
bool is_metadata(std::string_view name) noexcept {
  return name.starts_with("__MACOSX/") || name.substr(name.rfind('/') + 1).starts_with("._");
}

std::string_view without_dot(std::string_view name) noexcept { return name.substr(name.starts_with("./") ? 2 : 0); }

}  // namespace

/// Lets the first bytes be looked at, and enforces the limits.
class UnpackedInput::Layer final : public ByteSource {
 public:
  Layer(ByteSource& from, const RawSource& raw, std::uint64_t start, const DecompressLimits* limits)
      : from_(from), raw_(raw), start_(start), limits_(limits) {}

  void limit(const DecompressLimits& limits) noexcept { limits_ = &limits; }

  /// Starts anew, as at a new member of an archive.
  Bytes look() {
    head_.clear();
    head_at_ = 0;
    head_ = read_head(*this, head_size);
    return head_;
  }

  std::size_t read(std::uint8_t* to, std::size_t room) override {
    if (const std::size_t size = std::min(room, head_.size() - head_at_); size > 0) {
      std::memcpy(to, head_.data() + head_at_, size);
      head_at_ += size;
      return size;
    }
    if (damage_ || exceeds_limits()) return 0;
    const std::size_t size = from_.read(to, room);
    total_ += size;
    if (size == 0) damage_ = from_.damage();
    return size;
  }

 private:
  bool exceeds_limits() {
    const std::uint64_t consumed = raw_.offset() - start_;
    if (limits_ == nullptr || total_ <= consumed) return false;
    if (total_ > limits_->max_out)
      damage_ = Damage{too_large(*limits_), raw_.offset(), true};
    else if (total_ > limits_->ratio_from && total_ / std::max<std::uint64_t>(consumed, 1) > limits_->max_ratio)
      damage_ =
          Damage{"the archive expands more than " + std::to_string(limits_->max_ratio) + " times (raise --max-ratio)",
                 raw_.offset(), true};
    return damage_.has_value();
  }

  ByteSource& from_;
  const RawSource& raw_;
  std::uint64_t start_;
  const DecompressLimits* limits_;
  std::vector<std::uint8_t> head_;
  std::size_t head_at_ = 0;
  std::uint64_t total_ = 0;
};

/// The first capture of an archive. At its end it makes sure that no other is left unread.
class UnpackedInput::OnlyCapture final : public ByteSource {
 public:
  OnlyCapture(Layer& member, Archive& archive, const RawSource& raw) : member_(member), archive_(archive), raw_(raw) {}

  std::size_t read(std::uint8_t* to, std::size_t room) override {
    const std::size_t size = ended_ ? 0 : member_.read(to, room);
    if (size > 0 || std::exchange(ended_, true)) return size;
    damage_ = member_.damage();
    for (std::optional<Archive::Member> next; !damage_ && (next = archive_.next_member());)
      if (!is_metadata(next->name) && may_be_capture(member_.look()))
        damage_ = Damage{"a piped or nested archive is read only to the end of its first capture. Extract it to read " +
                             next->name + ", which starts",
                         raw_.offset(), true};
    if (!damage_) damage_ = archive_.damage();
    return 0;
  }

 private:
  Layer& member_;
  Archive& archive_;
  const RawSource& raw_;
  bool ended_ = false;
};

UnpackedInput::UnpackedInput(RawSource& raw, const DecompressLimits& limits) : UnpackedInput(raw, limits, nullptr) {}

UnpackedInput::UnpackedInput(RawSource& raw, const DecompressLimits& limits, Listing* listing, bool opens_archive)
    : raw_(raw), limits_(limits) {
  constexpr int most_layers = 4;
  constexpr std::array<const char*, 8> suffixes{"", ".gz", ".zst", ".xz", ".bz2", ".lz4", ".zip", ".tar"};
  constexpr std::size_t tar_header = 262;
  Container container = seek_member();
  if (container == Container::none) {
    const std::vector<std::uint8_t> head = read_head(raw, tar_header);
    raw.unread(head);
    container = container_of(head);
  }
  bool in_archive = false;
  for (int depth = 0; container != Container::none; ++depth) {
    if (depth == most_layers) {
      error_ = "is compressed or archived more than " + std::to_string(most_layers) + " times over. Extract it first";
      return;
    }
    if (top_ != nullptr) top_->limit(limits_);
    if (!opens_archive && (container == Container::zip || container == Container::tar)) return;
    suffix_.insert(0, suffixes[static_cast<std::size_t>(container)]);
    if (container == Container::gzip || container == Container::zstd) {
      // A single gzip or zstd capture may expand without limit. The limits apply to a compressed tar file as a whole.
      push(unpacker(container == Container::gzip ? Packing::gzip : Packing::zstd, bytes()), depth > 0);
    } else {
      auto owned = std::make_unique<Archive>(container, bytes());
      Archive& archive = *owned;
      push(std::move(owned), true);
      if (container == Container::zip || container == Container::tar) {
        if (listing != nullptr) {
          listing->container = container;
          listing->compressed_whole = depth > 0;
        }
        open_member(archive, listing, std::exchange(in_archive, true) ? "" : raw.member());
        if (listing != nullptr || !error_.empty()) return;
        push(nullptr, false);
      } else {
        (void)archive.next_member();
      }
    }
    container = container_of(top_->look());
  }
  if (!in_archive && !raw.member().empty()) error_ = "Not a directory";
}

Container UnpackedInput::seek_member() {
  if (raw_.member().empty() || !raw_.regular() || raw_.offset() > 0) return Container::none;
  index_ = index_of_archive(raw_, limits_);
  const auto found = index_->offsets.find(without_dot(raw_.member()));
  if (found == index_->offsets.end()) return Container::none;
  if (index_->copy) {
    auto copy = std::make_unique<RawSource>(platform::descriptor_name(index_->copy.get()), raw_.stop());
    if (!copy->open().empty()) return Container::none;
    copy->close_between_reads();
    input_ = copy.get();
    layers_.push_back(std::move(copy));
    suffix_ = index_->outer_suffix;
    limits_.max_ratio = static_cast<std::uint32_t>(std::max<std::uint64_t>(limits_.max_ratio / index_->outer_ratio, 1));
  }
  if (!input_->skip(found->second)) return Container::none;
  start_ = found->second;
  return index_->container;
}

UnpackedInput::~UnpackedInput() {
  while (!layers_.empty()) layers_.pop_back();
}

void UnpackedInput::push(std::unique_ptr<ByteSource> source, bool limited) {
  if (source) layers_.push_back(std::move(source));
  auto layer = std::make_unique<Layer>(bytes(), *input_, start_, limited ? &limits_ : nullptr);
  top_ = layer.get();
  layers_.push_back(std::move(layer));
}

void UnpackedInput::open_member(Archive& archive, Listing* listing, const std::string& wanted) {
  while (const std::optional<Archive::Member> member = archive.next_member()) {
    const std::string_view name = without_dot(member->name);
    if (wanted.empty() ? is_metadata(name) : name != without_dot(wanted)) continue;
    // What cannot be told, or is named like a capture, counts as one, so that reading it gives the reason.
    const bool capture = may_be_capture(top_->look()) || top_->damage() || is_named_like_capture(name);
    if (listing != nullptr) {
      if (capture) listing->offsets.push_back(member->offset);
      (capture ? listing->captures : listing->others).emplace_back(name);
      continue;
    }
    if (top_->damage()) break;
    if (!capture && wanted.empty()) continue;
    if (suffix_ != ".tar" && member->size > limits_.max_out) error_ = too_large(limits_);
    if (wanted.empty()) layers_.push_back(std::make_unique<OnlyCapture>(*top_, archive, raw_));
    return;
  }
  const std::optional<Damage>& damage = top_->damage() ? top_->damage() : archive.damage();
  if (listing != nullptr) listing->damage = damage;
  error_ = damage ? damage->reason : wanted.empty() ? "is an archive without a capture in it" : "is not in the archive";
}

UnpackedInput::Listing UnpackedInput::list(RawSource& raw, const DecompressLimits& limits) {
  Listing listing;
  const UnpackedInput walk(raw, limits, &listing);
  return listing;
}

}  // namespace kparse::capture
