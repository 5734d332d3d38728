// SPDX-License-Identifier: MIT
// Carries packets from a capturing thread to the analysis and to the recording.
#pragma once

#include <atomic>
#include <cstdint>
#include <exception>
#include <functional>
#include <optional>
#include <string>
#include <string_view>
#include <thread>

#include "kparse/analysis/live_source.h"
#include "live/byte_queue.h"
#include "live/packet_sink.h"
#include "live/recorder.h"
#include "process/diagnostics.h"

namespace kparse::cli {

/// An interface, or the proxy.
class PacketProducer {
 public:
  virtual ~PacketProducer() = default;
  /// LINKTYPE_ number of all its packets.
  [[nodiscard]] virtual std::uint16_t link_type() const = 0;
  /// Called before any thread is started. Returns why it cannot run, or "".
  [[nodiscard]] virtual std::string prepare() { return ""; }
  /// Runs on its own thread until it has nothing more or `should_end`, which it asks about every 50 ms, returns true.
  /// Returns why it failed, or "".
  [[nodiscard]] virtual std::string run(PacketSink& sink, const std::function<bool()>& should_end) = 0;
  /// May be called from any thread.
  [[nodiscard]] virtual std::uint64_t kernel_drops() const noexcept { return 0; }
};

/// The producer starts with the first call of next(), when the command has opened its other files.
class LiveFeed final : public analysis::LiveSource, private PacketSink {
 public:
  /// The arguments must outlive this object. It ends when `stop`, which may be null, becomes true.
  LiveFeed(PacketProducer& producer, Diagnostics& diagnostics, const std::atomic<bool>* stop,
           std::optional<std::int64_t> duration_ns);
  ~LiveFeed() override;

  /// `comment` describes the recording. False: the error was printed.
  [[nodiscard]] bool record(const RecordingOptions& options, std::string_view comment);
  /// Called on the reading thread in place of printing a note.
  std::function<void(std::string_view)> on_note;

  Next next(capture::Packet& packet) override;
  [[nodiscard]] analysis::Drops drops() const override;
  /// Whether next() has returned `end`.
  [[nodiscard]] bool ended() const noexcept { return ended_; }
  /// Ends the producer and completes the recording. False: either has failed, and that was printed.
  [[nodiscard]] bool finish();

 private:
  void add(const capture::Packet& packet, std::string_view comment) override;
  void note(std::string_view message) override;
  void start();
  void produce() noexcept;
  void join() noexcept;

  PacketProducer& producer_;
  Diagnostics& diagnostics_;
  const std::atomic<bool>* stop_;
  std::optional<std::int64_t> duration_ns_;
  std::optional<Recorder> recorder_;
  ByteQueue queue_;
  std::atomic<std::uint64_t> dropped_ = 0, notes_dropped_ = 0;
  std::atomic<bool> ending_ = false;
  std::string failure_;  ///< Like `exception_`, it belongs to the thread until that is joined.
  std::exception_ptr exception_;
  std::thread thread_;

  std::string batch_;
  std::string_view unread_;
  std::int64_t complete_until_ns_ = 0;  ///< Once `unread_` is empty.
  bool started_ = false, idle_is_due_ = false, ended_ = false;
};

}  // namespace kparse::cli
