// SPDX-License-Identifier: MIT
#include "support.h"

#include <unistd.h>

#include <algorithm>
#include <filesystem>
#include <fstream>
#include <map>
#include <sstream>
#include <stdexcept>

namespace api_test {
namespace {

void require(const Status& status) {
  if (!status.ok()) throw std::runtime_error(std::string(status.message()));
}

/// Both ports, the lower first. For TCP directly over IP, on Ethernet or Linux cooked captures.
std::pair<int, int> ports_of(const Packet& packet) {
  static const std::map<int, std::size_t> link_header_sizes = {{1, 14}, {113, 16}, {276, 20}};
  const kparse::Bytes ip = packet.data.subspan(link_header_sizes.at(packet.link_type));
  const std::size_t tcp = ip[0] >> 4 == 6 ? 40 : (ip[0] & 15) * 4;
  if (ip.size() < tcp + 4) return {};
  return std::minmax({ip[tcp] << 8 | ip[tcp + 1], ip[tcp + 2] << 8 | ip[tcp + 3]});
}

class FieldLines final : public FieldVisitor {
 public:
  explicit FieldLines(const std::set<std::string_view>& ignored) : ignored_(ignored) { lines.precision(17); }

  void field(const ResultField& field) override {
    const auto is_ignored = [this](std::string_view name) { return ignored_.contains(name); };
    if (is_ignored(field.name) || std::ranges::any_of(path_, is_ignored)) return;
    for (const std::string& name : path_) lines << name << '/';
    lines << field.name << " = ";
    std::visit([this](const auto& value) { print(value); }, field.value);
    lines << '\n';
  }
  void begin(std::string_view name, Nesting /*nesting*/) override { path_.emplace_back(name); }
  void end(Nesting /*nesting*/) override { path_.pop_back(); }

  std::ostringstream lines;

 private:
  void print(std::monostate /*null*/) { lines << "null"; }
  void print(const auto& value) { lines << value; }

  const std::set<std::string_view>& ignored_;
  std::vector<std::string> path_;
};

}  // namespace

testing::AssertionResult succeeded(const Status& status) {
  return status.ok() ? testing::AssertionSuccess() : testing::AssertionFailure() << status.message();
}

testing::AssertionResult failed(const Status& status, Failure failure, std::string_view part_of_message) {
  if (status.failure == failure && status.message().find(part_of_message) != std::string_view::npos)
    return testing::AssertionSuccess();
  return testing::AssertionFailure() << "failure " << static_cast<int>(status.failure) << ": " << status.message();
}

testing::AssertionResult same_text(const std::string& a, const std::string& b) {
  if (a == b) return testing::AssertionSuccess();
  const std::size_t at = std::ranges::mismatch(a, b).in1 - a.begin();
  const std::size_t from = at - std::min<std::size_t>(at, 200);
  return testing::AssertionFailure() << "at byte " << at << ":\n"
                                     << a.substr(from, 300) << "\nagainst\n"
                                     << b.substr(from, 300);
}

std::string sample(const std::string& name) { return KPARSE_SOURCE_DIR "/samples/" + name; }
std::string java_sample() { return sample("captures/java-4.3-headers-lz4.pcap"); }

std::vector<std::string> all_samples() {
  std::vector<std::string> files;
  for (const char* folder : {"captures", "tls"}) {
    for (const auto& entry : std::filesystem::directory_iterator(sample(folder)))
      if (entry.path().filename().string().find(".pcap") != std::string::npos) files.push_back(entry.path());
  }
  if (files.empty()) throw std::runtime_error("there are no sample captures");
  std::ranges::sort(files);
  return files;
}

std::vector<std::string> real_captures() {
  const std::string folder = kparse::test::data_folder() / "captures/";
  if (!std::filesystem::exists(folder)) return {};
  std::vector<std::string> files = {folder + "real/kafka4/b-cluster-broker-restart.pcap",
                                    folder + "real/kafka4/b-lossy-large.pcap",
                                    folder + "incidents/open-transaction-a.pcap.zst"};
  const std::string large = folder + "real/kafka4/b-many-topics.pcap";  // not in the repository's selection
  if (std::filesystem::exists(large)) files.push_back(large);
  return files;
}

std::string read_file(const std::string& path) {
  std::ifstream file(path, std::ios::binary);
  if (!file) throw std::runtime_error("cannot read " + path);
  std::ostringstream content;
  content << file.rdbuf();
  return content.str();
}

Recording::Recording(const std::string& file) {
  CaptureFiles source({file});
  for (Packet packet; source.next(packet);) add(packet, std::string(kparse::text(packet.data)));
  require(source.status());
}

void Recording::add(Packet packet, std::string bytes) {
  const std::string& kept = storage.emplace_back(std::move(bytes));
  packet.data = {reinterpret_cast<const std::uint8_t*>(kept.data()), kept.size()};
  packets.push_back(packet);
}

int Recording::replace(const std::string& from, const std::string& to) {
  int times = 0;
  for (std::string& bytes : storage) {
    for (std::size_t at = 0; (at = bytes.find(from, at)) != std::string::npos; at += from.size(), ++times)
      to.copy(&bytes[at], from.size());
  }
  return times;
}

std::string Recording::as_pcap() const {
  std::string file;
  const auto put = [&file](std::initializer_list<std::uint32_t> words) {
    for (const std::uint32_t word : words)
      for (int shift = 0; shift < 32; shift += 8) file += static_cast<char>(word >> shift);
  };
  put({0xa1b23c4d, 0x00040002, 0, 0, 1 << 18, 1});  // Version 2.4, with times in nanoseconds.
  for (const Packet& packet : packets) {
    put({static_cast<std::uint32_t>(packet.stamp.time_ns / second_ns),
         static_cast<std::uint32_t>(packet.stamp.time_ns % second_ns), static_cast<std::uint32_t>(packet.data.size()),
         packet.wire_length});
    file += kparse::text(packet.data);
  }
  return file;
}

std::vector<std::vector<Packet>> split_by_connection(std::span<const Packet> packets, std::size_t parts) {
  std::vector<std::vector<Packet>> shards(parts);
  std::map<std::pair<int, int>, std::size_t> numbers;
  for (const Packet& packet : packets)
    shards[numbers.emplace(ports_of(packet), numbers.size()).first->second % parts].push_back(packet);
  return shards;
}

TemporaryFile::TemporaryFile(const std::string& content) : path(testing::TempDir() + "kparse-api-XXXXXX") {
  const int descriptor = mkstemp(path.data());
  if (descriptor < 0) throw std::runtime_error("cannot create " + path);
  close(descriptor);
  std::ofstream(path, std::ios::binary) << content;
}

TemporaryFile::~TemporaryFile() { unlink(path.c_str()); }

void RequestSizes::begin_request(const kparse::ConversationInfo& /*connection*/, const kparse::Request& request) {
  sizes_[std::to_string(request.api_key)].add(static_cast<std::int64_t>(request.body.size()));
}

AnalyzerOptions all_analyzers(std::vector<Analyzer*> custom) {
  return {.incidents = true,
          .timeline = true,
          .groups = true,
          .transactions = true,
          .details = true,
          .audit = true,
          .trace = trace::Options(),
          .lint = kparse::LintOptions(),
          .custom = std::move(custom),
          .header_copies = true};
}

AnalyzerOptions all_analyzers_for(const PipelineOptions& options) {
  AnalyzerOptions analyzers = all_analyzers();
  if (!options.filter.topics.empty()) analyzers.trace.reset();
  return analyzers;
}

PipelineOptions with_keys() { return {.key_logs = {sample("tls/tls13.keylog.txt")}}; }

Summary analyse(const std::vector<std::string>& files, const PipelineOptions& options,
                const AnalyzerOptions& analyzers) {
  Summary summary;
  require(Pipeline(options, analyzers).run(files, summary));
  return summary;
}

Summary analyse_packets(std::span<const Packet> packets, const AnalyzerOptions& analyzers,
                        const PipelineOptions& options) {
  Summary summary;
  PacketList source(packets);
  require(Pipeline(options, analyzers).run(source, summary));
  return summary;
}

std::vector<RenderOptions> all_renderings() {
  std::vector<RenderOptions> all = {{.view = View::findings, .format = Format::ndjson},
                                    {.view = View::findings, .format = Format::sarif},
                                    {.view = View::audit, .format = Format::csv},
                                    {.view = View::report, .format = Format::html}};
  for (const View view : {View::report, View::groups, View::transactions, View::trace, View::findings, View::audit}) {
    all.push_back({.view = view});
    all.push_back({.view = view, .color = true, .all = true});
    all.push_back({.view = view, .format = Format::json});
  }
  return all;
}

std::string rendered(const Summary& summary, const RenderOptions& options) {
  StringOutput out;
  require(render(summary, options, out));
  return out.text();
}

std::string rendered_in_all_ways(const Summary& summary) {
  std::string text;
  for (const RenderOptions& options : all_renderings()) text += rendered(summary, options);
  return text;
}

std::string saved(const Summary& summary) {
  StringOutput out;
  require(summary.serialize(out));
  return out.text();
}

Summary restored(const std::string& text) {
  Summary summary;
  require(summary.deserialize(text));
  return summary;
}

std::string field_lines(const Summary& summary, View view, const std::set<std::string_view>& ignored) {
  FieldLines visitor(ignored);
  require(describe(summary, {.view = view}, visitor));
  return visitor.lines.str();
}

void name_inputs_like(Summary& summary, const Summary& like) {
  summary.run.inputs.at(0).name = summary.shards.at(0).captures.at(0) = like.run.inputs.at(0).name;
  summary.run.inputs.at(0).format = like.run.inputs.at(0).format;
  for (Summary& unselected : summary.unselected) name_inputs_like(unselected, like);
}

}  // namespace api_test
