// SPDX-License-Identifier: MIT
#include "proxy/conform/run.h"

#include <array>
#include <csignal>
#include <ctime>
#include <filesystem>
#include <random>

#include "base/support/format.h"
#include "live/recorder.h"
#include "proxy/bounds.h"
#include "proxy/conform/admin.h"
#include "proxy/conform/producer.h"
#include "proxy/conform/traffic.h"

namespace kparse::conform {
namespace {

namespace fs = std::filesystem;
using Clock = proxy::Clock;

std::atomic<bool> interrupted = false;

/// A second signal does no more than the first, because the producer and the topic would be left behind.
void take_over_signals() noexcept {
  const auto handler = [](int /*number*/) { interrupted = true; };
  (void)std::signal(SIGINT, handler);
  (void)std::signal(SIGTERM, handler);
  if (std::signal(SIGHUP, SIG_IGN) != SIG_IGN) (void)std::signal(SIGHUP, handler);
}

struct RecordingSink final : cli::PacketSink {
  cli::Recorder recorder;
  cli::Diagnostics& diagnostics;
  bool has_packets = false;

  RecordingSink(const std::string& path, cli::Diagnostics& messages)
      : recorder({.path = path}, messages), diagnostics(messages) {}
  void add(const capture::Packet& packet, std::string_view comment) override {
    has_packets = true;
    recorder.add(packet, comment);
  }
  void note(std::string_view message) override {
    // The outcome tells what became of the fault.
    message.starts_with("fault:") || message.starts_with("--fault") ? diagnostics.detail("", message)
                                                                    : diagnostics.warning("", message);
  }
};

std::string because_of(const std::string& error) { return "kparse had an error: " + error; }

void add_not_run(const RunOptions& options, const std::string& why, Run& result) {
  const std::string message =
      format_text("Not run, because {}{}", why, why.ends_with('?') || why.ends_with('.') ? "" : ".");
  for (std::size_t i = result.outcomes.size(); i < options.scenarios.size(); ++i)
    result.outcomes.push_back({.scenario = options.scenarios[i], .doubts = {{"not-run", message}}});
}

class Runner {
 public:
  Runner(const RunOptions& options, cli::Diagnostics& diagnostics)
      : options_(options),
        diagnostics_(diagnostics),
        topics_(format_text("{}{:08x}-", options.topic_prefix, std::random_device()())) {}

  void run(Run& result) {
    std::string why_not;
    std::error_code ignored;
    const bool had_folder = fs::exists(options_.folder, ignored);
    const auto attempt = [&](const auto& action) {
      try {
        action();
      } catch (const Obstacle& obstacle) {
        result.errors.emplace_back(obstacle.what());
        diagnostics_.error("", obstacle.what());
      }
    };
    attempt([&] { why_not = run_scenarios(result); });
    if (!result.errors.empty()) why_not = because_of(result.errors.front());
    attempt([&] { admin_ ? admin_->delete_created() : void(); });
    fs::remove(folder_, ignored);  // Only if it is empty.
    if (!had_folder) fs::remove(options_.folder, ignored);
    add_not_run(options_, interrupted ? "of an interrupt" : why_not, result);
  }

 private:
  static void check_interrupt() {
    if (interrupted) throw Obstacle("interrupted");
  }

  /// Each run has a new one, so that it replaces no file.
  void make_folder() {
    const std::time_t now = std::time(nullptr);
    std::tm local{};
    localtime_r(&now, &local);
    std::array<char, sizeof "YYYYmmdd-HHMMSS"> stamp{};
    std::strftime(stamp.data(), stamp.size(), "%Y%m%d-%H%M%S", &local);
    const fs::path name = fs::path(options_.folder) / stamp.data();
    std::error_code error;
    fs::create_directories(options_.folder, error);
    for (int number = 1; !error && folder_.empty(); ++number) {
      const fs::path path = number == 1 ? name.string() : format_text("{}-{}", name.string(), number);
      if (fs::create_directory(path, error)) folder_ = path;
    }
    if (error) throw Obstacle(format_text("cannot create a folder in {}: {}", options_.folder, error.message()));
  }

  /// Returns why it ended early.
  std::string run_scenarios(Run& result) {
    make_folder();
    Admin& admin = admin_.emplace(options_.server, interrupted);
    // Only a real topic shows whether the broker lets this user create, read and delete one.
    admin.create(topics_ + "check");
    admin.delete_created();
    for (const Scenario* const scenario : options_.scenarios) {
      check_interrupt();
      diagnostics_.warning("", format_text("[{}/{}] {}: {}", result.outcomes.size() + 1, options_.scenarios.size(),
                                           scenario->name, scenario->what));
      const Outcome& outcome = result.outcomes.emplace_back(run_scenario(*scenario, admin));
      admin.delete_created();
      if (scenario->fault.empty() && !outcome.is_usable) return "the client cannot complete the baseline";
    }
    return "";
  }

  Outcome run_scenario(const Scenario& scenario, Admin& admin) {
    const Clock::time_point start = Clock::now();
    const std::string topic = topics_ + std::string(scenario.name), files = folder_ / scenario.name;
    const std::vector<std::string> paths = {files + ".pcapng", files + ".stdout", files + ".stderr"};
    const auto remove_files = [&paths] {
      std::error_code ignored;
      for (const std::string& path : paths) fs::remove(path, ignored);
    };
    Evidence evidence{Results(static_cast<std::size_t>(options_.count))};
    admin.create(topic);
    try {
      produce(scenario, topic, files, evidence);
    } catch (const Obstacle&) {
      remove_files();
      throw;
    }
    evidence.stored = admin.read(topic);
    std::optional<Traffic> traffic = read_traffic(paths.front(), evidence.results.count());
    if (!traffic) throw Obstacle("cannot read the recording " + paths.front());
    evidence.traffic = std::move(*traffic);
    Outcome outcome = judge(scenario, evidence, options_.promises_order);
    outcome.seconds = std::chrono::duration<double>(Clock::now() - start).count();
    outcome.verdict() == Verdict::pass ? remove_files() : void(outcome.recording = paths.front());
    return outcome;
  }

  void produce(const Scenario& scenario, const std::string& topic, const std::string& files, Evidence& evidence) {
    constexpr std::chrono::seconds exit_timeout(5);
    proxy::ServerOptions settings = options_.server;
    if (!scenario.fault.empty())
      if (const auto wrong = parse_fault_rule(format_text("api=Produce,nth={},{}", faulted_request, scenario.fault),
                                              settings.faults.emplace_back()))
        throw Obstacle(wrong->message);
    const std::unique_ptr<proxy::Server> server = make_server(settings);
    if (const std::vector<std::string> errors = server->open(interrupted); !errors.empty())
      throw Obstacle(errors.front());
    RecordingSink sink(files + ".pcapng", diagnostics_);
    if (!sink.recorder.open(cli::recording_header("Recorded by kparse conform. The IP and TCP headers are synthetic.",
                                                  server->link_type())))
      throw Obstacle("the traffic cannot be recorded");
    sink.recorder.start();

    Producer producer(options_.command, server->address().text(), topic, evidence.results, files);
    Clock::time_point deadline = Clock::now() + options_.timeout;
    std::optional<Ending> ending;
    (void)server->run(sink, [&] {
      if (ending || interrupted) return true;  // One more round has let its last bytes pass.
      const std::size_t known = evidence.results.known();
      ending = producer.poll();
      // A busy machine may start the client late, so the time to recover counts from the fault.
      if (!evidence.fault_applied && !settings.faults.empty() && server->applied_all_faults()) {
        evidence.fault_applied = true;
        deadline = Clock::now() + options_.timeout;
      }
      if (evidence.results.known() > known)
        deadline = Clock::now() + (evidence.results.complete() ? exit_timeout : options_.timeout);
      if (!ending && Clock::now() >= deadline)
        ending = {Ending::Kind::timeout,
                  static_cast<int>(std::chrono::ceil<std::chrono::seconds>(options_.timeout).count())};
      return false;
    });
    producer.end();
    check_interrupt();
    if (!sink.recorder.finish()) throw Obstacle("the recording is incomplete");
    evidence.connected = sink.has_packets;
    evidence.last_error_line = producer.last_error_line();
    evidence.ending = ending.value_or(Ending());
    if (evidence.ending.kind == Ending::Kind::exited) evidence.results.finish();
  }

  const RunOptions& options_;
  cli::Diagnostics& diagnostics_;
  const std::string topics_;  ///< How the names of this run's topics begin.
  fs::path folder_;
  std::optional<Admin> admin_;
};

}  // namespace

Verdict Run::verdict() const noexcept {
  Verdict worst = errors.empty() ? Verdict::pass : Verdict::inconclusive;
  for (const Outcome& outcome : outcomes) worst = std::max(worst, outcome.verdict());
  return worst;
}

Run run(const RunOptions& options, cli::Diagnostics& diagnostics) {
  take_over_signals();
  Run result;
  Runner(options, diagnostics).run(result);
  result.interrupted = interrupted && !result.errors.empty();
  return result;
}

Run not_started(const RunOptions& options, const std::string& error) {
  Run result{.outcomes = {}, .errors = {error}};
  add_not_run(options, because_of(error), result);
  return result;
}

}  // namespace kparse::conform
