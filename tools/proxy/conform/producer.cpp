// SPDX-License-Identifier: MIT
#include "proxy/conform/producer.h"

#include <sys/wait.h>

#include <array>
#include <csignal>
#include <filesystem>
#include <thread>

#include "process/words.h"
#include "proxy/conform/admin.h"
#include "proxy/spawn.h"

namespace kparse::conform {

Producer::Producer(std::vector<std::string> command, const std::string& address, const std::string& topic,
                   Results& results, const std::string& files)
    : results_(results), errors_path_(files + ".stderr") {
  const std::string count = std::to_string(results.count());
  command.insert(command.end(), {address, topic, count});
  const proxy::Spawned spawned = proxy::spawn(std::move(command), address,
                                              {.own_group = true, .output = files + ".stdout", .errors = errors_path_});
  if (spawned.pid == 0) throw Obstacle(spawned.error);
  group_ = spawned.pid;
  output_.open(files + ".stdout", std::ios::binary);
}

std::optional<Ending> Producer::poll() {
  // The producer is ended beyond this much standard output, or four times as much standard error.
  constexpr std::uintmax_t most_output = 64 << 20;
  if (int status = 0; !ending_ && ::waitpid(group_, &status, WNOHANG) == group_)
    ending_ = WIFEXITED(status) ? Ending{Ending::Kind::exited, WEXITSTATUS(status)}
                                : Ending{Ending::Kind::signal, WTERMSIG(status)};
  std::array<char, 65536> buffer{};
  do {
    output_.clear();
    output_.read(buffer.data(), buffer.size());
    results_.read({buffer.data(), static_cast<std::size_t>(output_.gcount())});
    bytes_read_ += static_cast<std::uintmax_t>(output_.gcount());
  } while (output_ && bytes_read_ <= most_output);
  std::error_code missing;
  const bool logs_too_much = std::filesystem::file_size(errors_path_, missing) > 4 * most_output && !missing;
  return bytes_read_ > most_output || logs_too_much ? Ending{Ending::Kind::flooded} : ending_;
}

std::string Producer::last_error_line() const {
  std::string tail(200, '\0');
  std::ifstream file(errors_path_, std::ios::binary | std::ios::ate);
  file.seekg(std::max<std::streamoff>(file.tellg() - std::streamoff(std::ssize(tail)), 0));
  tail.resize(static_cast<std::size_t>(file.read(tail.data(), std::ssize(tail)).gcount()));
  const std::string_view lines = trimmed(tail);
  return std::string(trimmed(lines.substr(lines.rfind('\n') + 1)));
}

void Producer::end() noexcept {
  constexpr int rounds = 100;
  const pid_t group = std::exchange(group_, 0);
  if (group == 0) return;
  bool reaped = ending_.has_value();
  for (int round = 0; round < rounds && ::kill(-group, round == 0 ? SIGTERM : 0) == 0; ++round) {
    std::this_thread::sleep_for(std::chrono::milliseconds(20));
    reaped = reaped || ::waitpid(group, nullptr, WNOHANG) == group;
  }
  ::kill(-group, SIGKILL);
  if (!reaped && ::kill(group, SIGKILL) == 0) ::waitpid(group, nullptr, 0);
}

}  // namespace kparse::conform
