// SPDX-License-Identifier: GPL-2.0-or-later
// One connection on the first pass: its bytes go through the library, which finds the frames; what it finds is kept for
// the file.
#pragma once

#include <cstdint>
#include <deque>
#include <memory>
#include <optional>
#include <span>
#include <string>
#include <unordered_map>
#include <vector>

#include "compat.h"
#include "kparse/connection.h"
#include "kparse/events.h"
#include "kparse/interpreter.h"
#include "stream/session/tee.h"
#include "lint.h"
#include "message_contents.h"
#include "pdu.h"
#include "segment_order.h"

namespace kparse::dissector {

/// What one call of the dissector has to show.
struct Shown {
  /// What bytes at the end are, or all of them, that belong to no frame.
  enum class Rest : std::uint8_t {
    none,
    waiting,  ///< begin or continue a frame that a later packet completes
    early,    ///< came before what goes before them
    old,      ///< were there already
    skipped,  ///< waited, and were then passed over
    greeting,  ///< waited, and were for a proxy: its greeting, or a PROXY header
  };

  std::uint32_t packet = 0, key = 0;  ///< the call
  Pdu* first = nullptr;               ///< frames that this packet completes, in order
  std::uint32_t completed_in = 0;     ///< waiting, early: the packet that shows their frame, 0 while it isn't known
  std::uint32_t rest_bytes = 0;
  Rest rest = Rest::none;
  bool foreign = false;  ///< not Kafka: not ours to show
  bool at_end = false;   ///< only the end of the capture showed the frame that these bytes are part of
  bool malformed : 1 = false;  ///< a message should begin here, but its size or header is impossible
  bool begins_message : 1 = false;  ///< malformed: that message starts at its first byte, and nothing was lost before it
  bool begins_stream : 1 = false;   ///< it has the first bytes after the handshake
  bool without_secrets : 1 = false;  ///< The rest is known to be part of a message that cannot hold a secret.
  bool tells : 1 = false;    ///< with this packet it became clear that it is Conversation::foreign_name()
};

class Conversation final : public ConnectionHandler, private OrderedBytes {
 public:
  Conversation();
  ~Conversation() override;

  bool recognised = false;  ///< by its bytes, not by its port
  bool saw_handshake = false;

  /// How lint, links and fates know it: before the first bytes. `ends`: "address:port" of both directions' senders.
  void set_name(std::uint32_t number, const char* const (&ends)[2]);
  /// Lint shall know that both directions are here from their first byte. Of TCP's own packets it is told nothing else.
  void tell_begin(int client, Stamp) noexcept;
  /// Its bytes come out of TLS.
  void set_inside_tls();

  /// Who sent the SYN, and the direction that comes from the higher port: before the first bytes.
  void syn_from(int direction) noexcept {
    if (connection_) connection_->syn_from(direction);
  }
  void set_higher_port(int direction) noexcept {
    if (connection_) connection_->set_higher_port(direction);
  }
  /// This direction goes to the port of a known broker. Call it before the first bytes.
  void set_to_broker(int direction) noexcept;
  [[nodiscard]] SegmentOrder& order() noexcept { return order_; }

  /// Bytes of a TCP segment. `acked[d]`: up to where direction d's bytes are acknowledged.
  struct Acks {
    bool known[2] = {false, false};
    std::uint32_t acked[2] = {0, 0};
    bool ended[2] = {false, false};  ///< direction d's FIN has been seen, as number fin[d]
    std::uint32_t fin[2] = {0, 0};
  };
  /// nullptr: no memory. `key` tells several calls for one packet apart.
  const Shown* tcp(int direction, const SegmentOrder::Segment&, std::uint32_t key, const Acks&) noexcept;
  /// The next bytes that were inside TLS.
  const Shown* tls(int direction, Bytes, std::uint32_t key, Stamp) noexcept;
  /// What an earlier pass found; nullptr: it saw nothing there. O(log n).
  [[nodiscard]] const Shown* find(std::uint32_t packet, std::uint32_t key) const noexcept;
  [[nodiscard]] bool foreign() const noexcept { return foreign_; }
  [[nodiscard]] bool inside_tls() const noexcept { return info_.tls != nullptr; }
  /// A whole request of a known API has been seen.
  [[nodiscard]] bool has_request() const noexcept { return has_request_; }
  [[nodiscard]] Side sender(int direction) const noexcept { return direction == client_ ? Side::client : Side::server; }
  [[nodiscard]] const char* foreign_name() const noexcept { return foreign_name_; }
  /// The frames of this call's packet that became known only later: those behind a hole, those at the start of a
  /// connection that began before the capture, and those whose rest is not in the capture.
  [[nodiscard]] std::span<const Pdu* const> late_frames(const Shown&) const noexcept;
  /// The latest packet, if some bytes are in no message yet. Otherwise 0.
  [[nodiscard]] std::uint64_t waits_in() const noexcept;
  /// The capture has ended, so nothing is waited for any longer.
  void finish() noexcept;
  /// No more will come: tells lint.
  void close() noexcept;

  void on_oriented(int client_direction, bool guessed) override;
  void on_proxied(std::string_view, Stamp) override;
  void on_request(const Request&) override;
  void on_response(const Response&) override;
  void on_sasl(const SaslToken&) override;
  void on_gap(const Gap&) override;
  void on_other(Side, std::string_view what, Stamp) override;
  void on_not_a_frame(const NotAFrame&) override;
  void on_unanswered(std::uint64_t serial) override;
  void on_resync(Side, std::uint64_t skipped, Stamp) override;
  void on_failure(const Error&) noexcept override;

 private:
  struct Arrived {  // bytes of a packet that no frame has claimed yet
    std::uint64_t offset;
    std::uint32_t bytes;
    bool untimed;  // see SegmentOrder::may_have_been_blocked()
    Shown* shown;
  };
  struct Direction {
    std::vector<Arrived> arrived;
    Pdu* skipped = nullptr;                 // goes to the packet of the next frame
    std::uint64_t fed = 0;                  // stream bytes given to the library
    std::uint64_t done = 0;                 // those that frames and gaps have claimed
    std::uint64_t without_secrets = 0;      // the end of the latest message that is known to hold none
    std::uint64_t next_size = 0;            // see ends_message()
    bool disturbed = false;                 // it has had a gap, or bytes that were no frame
  };

  void on_bytes(int direction, std::uint64_t offset, Bytes, Stamp carried, Stamp now) noexcept override;
  void on_missing(int direction, std::uint64_t offset, std::uint64_t bytes, bool cut, Stamp shown,
                  Stamp now) noexcept override;
  void begin(int direction, Bytes, std::int64_t offset, std::uint32_t key, Stamp);
  const Shown* end();
  Pdu* add(Pdu::Kind, const Frame&);
  void append(Pdu*);
  void show_late(const Pdu&);
  [[nodiscard]] std::uint32_t packet_of(const Frame&) const noexcept;
  [[nodiscard]] Shown* last_call(std::uint32_t packet) noexcept;
  [[nodiscard]] Frame as_shown(const Frame&) const noexcept;
  [[nodiscard]] bool may_have_been_blocked(const Frame&) const noexcept;
  void place(Pdu&, const Frame&);
  void find_pieces(Kept&, const Frame&, int direction, std::uint32_t length);
  [[nodiscard]] bool rest_is_without_secrets(Direction&) const noexcept;
  [[nodiscard]] static bool ends_message(Direction&, std::uint64_t offset, Bytes) noexcept;
  void claim(const Pdu&);
  void learn(Pdu&, const Message*, int version, Bytes body);
  [[nodiscard]] int direction_of(Side s) const noexcept { return s == Side::client ? client_ : 1 - client_; }

  SegmentOrder order_{*this};
  Direction directions_[2];
  int client_ = 0;

  // The packet that is being looked at.
  std::deque<Shown> shown_;  // in order of packets
  Shown* now_ = nullptr;
  Pdu* last_pdu_ = nullptr;
  Bytes bytes_;
  std::int64_t bytes_offset_ = 0;
  int bytes_direction_ = 0;
  std::uint32_t packet_ = 0;

  bool foreign_ = false;
  const char* foreign_name_ = "";
  bool failed_ = false;  // memory ran out: nothing more of it is shown
  bool has_request_ = false;
  bool any_ = false;  // something was shown
  bool broker_known_ = false;
  bool message_ended_ = false;  // with the latest bytes, according to ends_message()
  Stamp last_;
  std::unordered_map<std::uint32_t, std::vector<const Pdu*>> late_;  // by packet: what became known after it
  const Words* words_;
  struct Open {
    std::uint64_t serial;
    Exchange* exchange;  // nullptr: it is over
  };
  [[nodiscard]] Exchange* take(std::uint64_t serial) noexcept;
  void prune() noexcept;
  std::vector<Open> open_;  // requests that wait, by serial
  std::size_t prune_at_ = 32;  // entries

  Lint* const lint_;  // nullptr: nobody asked
  std::string ends_[2], proxied_;
  ConversationInfo info_;
  MessageContents contents_{info_};
  Tee tee_;
  Interpreter interpreter_;  // teaches the cluster
  std::optional<Connection> connection_;
};

/// All conversations of the capture that is open; they live as long as it.
[[nodiscard]] Conversation& new_conversation();
void forget_conversations();

}  // namespace kparse::dissector
