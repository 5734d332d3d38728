// SPDX-License-Identifier: MIT
// Takes its cases from the option tables of all commands, so that it covers a new option by itself.
#include <unistd.h>

#include <algorithm>
#include <filesystem>
#include <fstream>
#include <sstream>

#include <gtest/gtest.h>

#include "command/command_spec.h"
#include "options/arguments.h"
#include "options/command.h"
#include "process.h"

namespace kparse::cli {
namespace {

namespace fs = std::filesystem;
using Access = Option::Access;

std::string content_of(const fs::path& file) { return (std::ostringstream() << std::ifstream(file).rdbuf()).str(); }

/// Calls `use` with the name of each command, its table, and each of its options.
void each_option(const std::function<void(const std::string&, const OptionTable&, const Option&)>& use) {
  for (const CommandRow& row : command_table()) {
    const auto command = row.make();
    CommonOptions options;
    OptionTable table;
    declare_options(table, *command, options);
    for (const Option& option : table.rows) use(std::string(row.name), table, option);
  }
}

class OptionFiles : public testing::Test {
 protected:
  void SetUp() override {
    fs::create_directories(folder_);
    fs::current_path(folder_);
  }
  void TearDown() override {
    fs::current_path(before_);
    fs::remove_all(folder_);
  }

  /// Gives `target` to an output, and "in/kept.json" to an input, if any. The command must refuse and change nothing.
  static void expect_refusal(const std::string& command, const OptionTable& table, const Option* input,
                             const Option& output, const std::string& target) {
    std::vector<std::string> words{command};
    for (const Option& row : table.rows) {
      const bool chosen = &row == input || &row == &output;
      if (!chosen && row.is_argument())
        words.push_back(row.required ? OptionSpec{{}, row.type, ""}.choices().at(0) : "missing");
      if (!chosen) continue;
      if (!row.needs.empty()) words.insert(words.end(), {row.needs, "missing"});
      if (!row.is_argument()) words.emplace_back(row.name());
      const fs::path file = &row == input ? kept : target;
      words.push_back(row.type == "DIR" ? file.parent_path() : file);
    }
    const std::string before = content_of(kept);
    const test::Result result = test::run(words);
    SCOPED_TRACE(testing::PrintToString(words) + result.err);
    EXPECT_EQ(result.status, 2);
    EXPECT_NE(result.err.find(target + ": is "), std::string::npos);
    EXPECT_TRUE(content_of(kept) == before);
  }

  /// Returns the names under which an output could reach the file. A folder's are those that it would write.
  static Paths lay_out(const std::string& content, const Option& output) {
    for (const char* name : {"in", "soft", "hard"}) {
      fs::remove_all(name);
      fs::create_directory(name);
    }
    std::ofstream(kept) << content;
    fs::create_symlink(fs::absolute(kept), "soft/0-client.bin");
    fs::create_hard_link(kept, "hard/0-server.bin");
    if (output.name() == "--recordings") return {};  // It writes only into a folder that it has just created.
    if (output.type == "DIR") return {"soft/0-client.bin", "hard/0-server.bin"};
    return {kept, "soft/0-client.bin", "hard/0-server.bin"};
  }

  static constexpr const char* kept = "in/kept.json";

 private:
  fs::path before_ = fs::current_path();
  fs::path folder_ = fs::temp_directory_path() / ("kparse-option-files-" + std::to_string(::getpid()));
};

TEST_F(OptionFiles, EveryPathIsAnInputOrAnOutput) {
  each_option([](const std::string& command, const OptionTable&, const Option& row) {
    const OptionSpec spec{{}, row.type.empty() ? row.names : row.type, ""};
    const bool is_path = spec.takes_file() && row.type != "PROFILE";
    EXPECT_TRUE(!is_path || row.access != Access::none) << command << ' ' << row.names;
  });
}

TEST_F(OptionFiles, NoOutputReplacesAnInput) {
  int pairs = 0;
  each_option([&](const std::string& command, const OptionTable& table, const Option& output) {
    for (const Option& input : table.rows) {
      if (output.access != Access::output || input.access != Access::input || output.updates == input.name()) continue;
      if (input.type == "BROKER") continue;  // Its file is the program after "--".
      for (const std::string& target : lay_out("{}", output)) expect_refusal(command, table, &input, output, target);
      ++pairs;
    }
  });
  EXPECT_GT(pairs, 200);
}

TEST_F(OptionFiles, NoOutputReplacesEvidenceWithAnotherKindOfFile) {
  const std::string capture = content_of(KPARSE_SOURCE_DIR "/samples/incidents/broker-stall.pcap.zst");
  const std::string segment = content_of(KPARSE_SOURCE_DIR "/samples/code/records.bin");
  const std::string keys = "# keys\r\nCLIENT_RANDOM " + std::string(64, 'a') + " " + std::string(96, 'b') + "\r\n";
  each_option([&](const std::string& command, const OptionTable& table, const Option& output) {
    for (const std::string* content : {&capture, &segment, &keys}) {
      const bool same_kind = (content == &capture && output.content == Content::capture) ||
                             (content == &segment && output.content == Content::bytes);
      if (output.access != Access::output || same_kind) continue;
      for (const std::string& target : lay_out(*content, output))
        expect_refusal(command, table, nullptr, output, target);
    }
  });
}

TEST(Abbreviations, MustBeUnique) {
  const std::vector<OptionName> options{{"--format", true}, {"--filter", true}, {"--fork", false}};
  std::vector<std::string> words{"--form=text", "--fi", "tcp"};
  EXPECT_EQ(expand_options(options, words), "");
  EXPECT_EQ(words, (std::vector<std::string>{"--format=text", "--filter", "tcp"}));
  words = {"--for", "json"};
  EXPECT_EQ(expand_options(options, words), "'--for' could be --fork or --format");
}

}  // namespace
}  // namespace kparse::cli
