// SPDX-License-Identifier: MIT
#include "analysis/pipeline/delayed_info.h"

#include <gtest/gtest.h>

namespace kparse::analysis {
namespace {

TEST(DelayedInfo, ShowsTheConnectionAsItWasAtEachChange) {
  ConversationInfo info{.number = 7, .client = "10.0.0.1:50000", .server = "10.0.0.2:9093", .proxied = {}};
  TlsInfo tls;
  DelayedInfo delayed;
  const DelayedInfo::Change plain = delayed.change_to(info);
  info.tls = &tls;
  tls.sni = "broker";
  const DelayedInfo::Change hello = delayed.change_to(info);
  tls.client.opened = 100;
  const DelayedInfo::Change data = delayed.change_to(info);
  tls.alert = "bad_record_mac";
  const DelayedInfo::Change alert = delayed.change_to(info);
  EXPECT_EQ(data.handshake, nullptr) << "the handshake is copied only when it changes";

  delayed.apply(plain);
  EXPECT_EQ(delayed.info().server, "10.0.0.2:9093");
  EXPECT_EQ(delayed.info().tls, nullptr);
  delayed.apply(hello);
  ASSERT_NE(delayed.info().tls, nullptr);
  EXPECT_FALSE(delayed.info().tls->opened());
  delayed.apply(data);
  EXPECT_EQ(delayed.info().tls->sni, "broker");
  EXPECT_EQ(delayed.info().tls->client.opened, 100);
  EXPECT_EQ(delayed.info().tls->alert, "");
  delayed.apply(alert);
  EXPECT_EQ(delayed.info().tls->alert, "bad_record_mac");
}

}  // namespace
}  // namespace kparse::analysis
