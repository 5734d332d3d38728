// SPDX-License-Identifier: MIT
// The user's producer, as a group of processes whose output goes to files.
#pragma once

#include <sys/types.h>

#include <fstream>
#include <optional>
#include <string>
#include <vector>

#include "proxy/conform/judge.h"

namespace kparse::conform {

class Producer {
 public:
  /// Starts it, with its output in `files`.stdout and `files`.stderr. Throws an Obstacle.
  Producer(std::vector<std::string> command, const std::string& address, const std::string& topic, Results& results,
           const std::string& files);
  ~Producer() { end(); }
  Producer(const Producer&) = delete;
  Producer& operator=(const Producer&) = delete;

  /// Reads new results. Returns how it has ended, once it has or must.
  [[nodiscard]] std::optional<Ending> poll();
  /// The last line of its standard error, or the end of that line.
  [[nodiscard]] std::string last_error_line() const;
  /// Ends it and all that it has started, with SIGTERM and two seconds later with SIGKILL.
  void end() noexcept;

 private:
  Results& results_;
  std::string errors_path_;
  std::ifstream output_;
  std::uintmax_t bytes_read_ = 0;
  pid_t group_ = 0;
  std::optional<Ending> ending_;
};

}  // namespace kparse::conform
