// SPDX-License-Identifier: MIT
// Key logs that change while they are read. The lines follow the SSLKEYLOGFILE format (draft-ietf-tls-keylogfile).
#include "analysis/pipeline/key_log_file.h"

#include <fcntl.h>
#include <gtest/gtest.h>
#include <sys/stat.h>
#include <unistd.h>

#include <fstream>
#include <thread>

#include "../command/cli/captures.h"

namespace kparse::analysis {
namespace {

using namespace std::chrono_literals;
using test::write_file;

/// The line of the connection whose client random is 32 bytes of the hex digit `digit`.
std::string line(int digit) {
  return "CLIENT_TRAFFIC_SECRET_0 " + std::string(64, static_cast<char>('0' + digit)) + ' ' + std::string(96, 'f') +
         '\n';
}

class KeyLogFiles : public testing::Test {
 protected:
  void append(std::string_view text) const { std::ofstream(path, std::ios::app | std::ios::binary) << text; }
  [[nodiscard]] int secret_size(int digit) const {
    TlsRandom random;
    random.fill(static_cast<std::uint8_t>(digit * 0x11));
    const TlsSecrets* secrets = log.find(random);
    return secrets != nullptr ? secrets->client_traffic.size : 0;
  }

  test::Folder folder;
  std::string path = folder / "keys", complaints;
  KeyLog log;
  KeyLogFile file{path, log, [this](std::uint64_t number, std::string_view what) {
                    complaints += std::to_string(number) + ": " + std::string(what) + '\n';
                  }};
};

TEST_F(KeyLogFiles, GrowsByteByByte) {
  append("");
  file.read_first({});
  for (const char c : line(1) + line(2)) {
    append({&c, 1});
    EXPECT_TRUE(file.read_more());
  }
  file.finish();
  EXPECT_EQ(secret_size(1), 48);
  EXPECT_EQ(secret_size(2), 48);
  EXPECT_EQ(log.counts().other, 0U);
  EXPECT_EQ(complaints, "");
}

TEST_F(KeyLogFiles, ALastLineWithoutANewlineCountsAtOnceButIsOnlyBrokenAtTheEnd) {
  append(line(1).substr(0, line(1).size() - 1));
  file.read_first({});
  EXPECT_EQ(secret_size(1), 48);
  append("\nCLIENT_RANDOM 12");
  EXPECT_TRUE(file.read_more());
  EXPECT_EQ(complaints, "");
  file.finish();
  EXPECT_TRUE(complaints.starts_with("2: ")) << complaints;
}

TEST_F(KeyLogFiles, NoLineIsParsedTwice) {
  append(line(1));
  file.read_first({});
  EXPECT_FALSE(file.read_more());
  append(line(2));
  EXPECT_TRUE(file.read_more());
  write_file(folder / "new", line(1) + line(2) + line(3));  // as rsync updates a file
  std::filesystem::rename(folder / "new", path);
  EXPECT_TRUE(file.read_more());
  EXPECT_FALSE(file.read_more());
  EXPECT_EQ(log.counts().secrets, 3U);
  EXPECT_EQ(log.counts().known, 0U);
}

TEST_F(KeyLogFiles, TruncatedAndWrittenAgain) {
  append(line(1) + line(2));
  file.read_first({});
  for (const std::string& text : {line(3), line(4), line(5) + line(6)}) {  // shorter, as long, longer
    write_file(path, text);
    EXPECT_TRUE(file.read_more());
  }
  for (int digit = 1; digit <= 6; ++digit) EXPECT_EQ(secret_size(digit), 48) << digit;
  EXPECT_EQ(complaints, "");
}

TEST_F(KeyLogFiles, Rotated) {
  append(line(1));
  file.read_first({});
  append(line(2));
  std::filesystem::rename(path, folder / "keys.1");
  append(line(3));
  EXPECT_TRUE(file.read_more());
  EXPECT_EQ(log.counts().secrets, 3U);
  std::filesystem::remove(path);
  EXPECT_FALSE(file.read_more());
  EXPECT_EQ(file.error(), "");
}

TEST_F(KeyLogFiles, AppearsLater) {
  EXPECT_FALSE(file.read_more());
  EXPECT_NE(file.error(), "");
  append(line(1));
  EXPECT_TRUE(file.read_more());
  EXPECT_EQ(file.error(), "");
  EXPECT_EQ(secret_size(1), 48);
}

TEST_F(KeyLogFiles, AFifoIsWaitedForOnlyAtFirst) {
  ASSERT_EQ(::mkfifo(path.c_str(), 0600), 0);
  std::thread writer([this] {
    std::this_thread::sleep_for(50ms);
    append(line(1));
  });
  file.read_first({});
  writer.join();
  EXPECT_EQ(secret_size(1), 48);
  EXPECT_FALSE(file.read_more());
  append(line(2));
  EXPECT_TRUE(file.read_more());
  EXPECT_EQ(secret_size(2), 48);
}

TEST_F(KeyLogFiles, AFifoThatStaysOpen) {
  ASSERT_EQ(::mkfifo(path.c_str(), 0600), 0);
  const int kept_open = ::open(path.c_str(), O_RDWR);
  append(line(1));
  file.read_first(10ms);
  EXPECT_FALSE(file.read_more());
  append(line(2));
  EXPECT_TRUE(file.read_more());
  EXPECT_EQ(log.counts().secrets, 2U);
  ::close(kept_open);
}

TEST_F(KeyLogFiles, FilesThatAreMistakenForKeyLogsAreNamed) {
  append("-----BEGIN PRIVATE KEY-----\n\x1f\x8b\x08\n");  // RFC 7468; RFC 1952
  file.read_first({});
  EXPECT_NE(complaints.find("1: a PEM key"), std::string::npos) << complaints;
  EXPECT_NE(complaints.find("2: compressed"), std::string::npos) << complaints;
}

}  // namespace
}  // namespace kparse::analysis
