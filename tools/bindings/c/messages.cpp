// SPDX-License-Identifier: MIT
// kparse_decode, kparse_encode and kparse_connection.
#include <array>

#include "analysis/frames/frame_rows.h"
#include "bindings/c/invocation.h"
#include "kparse/interpreter.h"

using namespace kparse;
using namespace kparse::c;

namespace {

Result convert(const cli::CommandRow& command, const void* input, std::size_t size, const Words& options) {
  if (input == nullptr && size > 0) return null_argument();
  Invocation call(command);
  call.context().input = size == 0 ? std::string_view() : std::string_view(static_cast<const char*>(input), size);
  const int wrong = call.parse(options);
  Result result = call.take_result(wrong != 0 ? wrong : call.run());
  if (wrong == 0 && size == 0 && result.status == KPARSE_BAD_ARGUMENT) result.status = KPARSE_BAD_DATA;
  return result;
}

ListingOptions dump_options(const cli::CommonOptions& options) {
  return {.listing = Listing::dump,
          .format = Format::ndjson,
          .show_secrets = options.show_secrets,
          .bytes = options.bytes,
          .records = options.record_options(),
          .records_as = options.records};
}

}  // namespace

namespace kparse::c {

/// From bytes to the lines of `kparse dump`.
struct Dumper {
  explicit Dumper(Invocation& call)
      : setup{dump_options(call.options()), captures},
        dump(make_dump(setup, cluster, call.context().out)),
        interpreter(info, cluster, programs, *dump, {}),
        connection({.trust_port = true}, interpreter) {
    connection.syn_from(0);
  }

  const std::vector<std::string> captures;
  const ListingSetup setup;
  const ConversationInfo info{.client = "client", .server = "server", .proxied = {}, .client_direction = 0};
  Cluster cluster;
  InterpreterPrograms programs;
  std::unique_ptr<Observer> dump;
  Interpreter interpreter;
  Connection connection;
  std::array<std::uint64_t, 2> offsets{};
  Stamp now;
};

}  // namespace kparse::c

struct kparse_connection {
  Invocation call{cli::Takes::values | cli::Takes::records | cli::Takes::secrets};
  std::unique_ptr<Dumper> dumper;  ///< Null once it has finished.
};

kparse_result* kparse_decode(const void* bytes, size_t size, const char* const* options) {
  return entry([&] { return convert({"decode", cli::make_decode_command}, bytes, size, words_of(options)); });
}

kparse_result* kparse_encode(const char* json, size_t size, const char* const* options) {
  return entry([&] {
    Words words = words_of(options);
    words.insert(words.begin(), "--raw");
    return convert({"encode", cli::make_encode_command}, json, size, words);
  });
}

kparse_result* kparse_connection_open(const char* const* options, kparse_connection** connection) {
  return entry(connection, [&](auto& made) {
    made = std::make_unique<kparse_connection>();
    const int status = made->call.parse(words_of(options));
    made->dumper = std::make_unique<Dumper>(made->call);
    return made->call.take_result(status);
  });
}

kparse_result* kparse_connection_feed(kparse_connection* connection, int from_client, const void* bytes, size_t size,
                                      int64_t time_ns) {
  return entry([&]() -> Result {
    if (connection == nullptr || (bytes == nullptr && size > 0)) return null_argument();
    if (!connection->dumper) return {KPARSE_BAD_ARGUMENT, "the connection has finished"};
    if (!capture::is_time(time_ns)) return {KPARSE_BAD_ARGUMENT, "the time is not between 1823 and 2116"};
    Dumper& d = *connection->dumper;
    const int direction = from_client != 0 ? 0 : 1;
    d.now = {.time_ns = time_ns, .packet = d.now.packet + 1};
    if (size > 0)
      d.connection.data(direction, d.offsets[direction], {static_cast<const std::uint8_t*>(bytes), size}, d.now, d.now);
    d.offsets[direction] += size;
    // The caller cannot ask later for what waits, so nothing is kept back for more evidence.
    if (d.connection.held_since() != nullptr) d.connection.stop_waiting(d.now);
    throw_if_no_memory(d.connection.error());
    return connection->call.take_result(cli::status_done);
  });
}

kparse_result* kparse_connection_finish(kparse_connection* connection) {
  return entry([&]() -> Result {
    if (connection == nullptr) return null_argument();
    const std::unique_ptr<Dumper> d = std::move(connection->dumper);
    if (!d) return {KPARSE_BAD_ARGUMENT, "the connection has finished"};
    d->connection.finish(d->now);
    throw_if_no_memory(d->connection.error());
    d->interpreter.on_close(d->now);
    if (const std::uint64_t n = d->connection.unplaced_bytes(); n > 0)
      connection->call.context().diagnostics.warning("", "bytes without a message boundary: " + std::to_string(n));
    return connection->call.take_result(cli::status_done);
  });
}

void kparse_connection_free(kparse_connection* connection) { delete connection; }
