#include "kparse/tls.h"
#include "probe.h"
OVERRIDE(::kparse::TlsHandler, void on_tls_record(const kparse::TlsRecordSeen&))
USE(std::declval<::kparse::TlsDecryptor&>().expect_client(0))
USE(std::declval<::kparse::TlsDecryptor&>().held_since())
USE(std::declval<::kparse::TlsDecryptor&>().stop_waiting({}))
