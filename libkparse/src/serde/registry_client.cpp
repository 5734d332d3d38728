// SPDX-License-Identifier: MIT
// A registry over HTTP. libcurl is loaded on demand, because it brings some thirty libraries with it.
#include "kparse/serde.h"

#ifdef KPARSE_HAS_CURL

#include <curl/curl.h>

#include <algorithm>
#include <array>
#include <chrono>
#include <thread>
#include <utility>

#include "base/support/ascii.h"
#include "base/support/url.h"
#include "kparse/version.h"
#include "platform/descriptors.h"
#include "platform/posix/shared_library.h"
#include "serde/schema_sources.h"

namespace kparse::serde {
namespace {

using Clock = std::chrono::steady_clock;

struct Libcurl {
  decltype(&curl_easy_init) init = nullptr;
  decltype(&curl_easy_setopt) set = nullptr;
  decltype(&curl_easy_perform) perform = nullptr;
  decltype(&curl_easy_getinfo) info = nullptr;
  decltype(&curl_easy_strerror) describe = nullptr;
  decltype(&curl_easy_cleanup) cleanup = nullptr;
};

std::optional<Libcurl> load_libcurl() noexcept {
  const platform::SharedLibrary library{"libcurl.so.4", "libcurl-gnutls.so.4", "libcurl.4.dylib"};
  const auto load = [&library](auto& function, const char* name) { return library.find(name, function); };
  Libcurl curl;
  if (load(curl.init, "curl_easy_init") && load(curl.set, "curl_easy_setopt") &&
      load(curl.perform, "curl_easy_perform") && load(curl.info, "curl_easy_getinfo") &&
      load(curl.describe, "curl_easy_strerror") && load(curl.cleanup, "curl_easy_cleanup"))
    return curl;
  return std::nullopt;
}

/// Moves credentials out of the URL, so that it can be shown. Returns what is wrong, without quoting any option.
/// A ? or # in the password must be percent-encoded.
std::string normalize(RegistryOptions& options) {
  for (std::string* text : {&options.url, &options.user, &options.token}) *text = trimmed(*text);
  std::string& url = options.url;
  if (url.find("://") == std::string::npos) return "the URL must start with http:// or https://";
  const std::size_t host = url.find("://") + 3;
  std::transform(url.data(), url.data() + host, url.data(), to_lower);
  if (!url.starts_with("http://") && !url.starts_with("https://")) return "the URL must start with http:// or https://";
  if (url.find("://", host) != std::string::npos) return "give one URL, not a list";
  const kparse::url::Parts parts = kparse::url::split(std::string_view(url).substr(host));
  if (options.user.empty()) options.user = percent_decoded(std::string(parts.credentials));
  url = url.substr(0, host).append(parts.location).append(parts.query);
  if (url.find_first_of("?#, ") != std::string::npos) return "the URL must have no query, fragment, comma or blank";
  url.erase(url.find_last_not_of('/') + 1);
  if (url.size() <= host) return "the URL has no host";
  if (!options.user.empty() && !options.token.empty()) return "give either a user or a token, not both";
  if (!options.user.empty() && options.user.find(':') == std::string::npos) return "the user must be USER:PASSWORD";
  if (options.token.starts_with("Bearer ")) options.token.erase(0, std::string_view("Bearer ").size());
  if (std::ranges::any_of(options.token, [](unsigned char c) { return c <= ' '; }))
    return "the token contains a blank or a line break";
  for (std::string& header : options.headers) {
    header = trimmed(header);
    const std::size_t colon = header.find(':');
    if (colon == 0 || colon >= header.size() - 1 || header.find_first_of(" \t") < colon ||
        std::ranges::any_of(header, [](unsigned char c) { return c < ' ' && c != '\t'; }))
      return "a header must be NAME: VALUE, on one line";
  }
  if (options.timeout_ms <= 0) return "the timeout must be positive";
  for (const std::string* file : {&options.ca_file, &options.certificate_file, &options.key_file})
    if (!file->empty() && !platform::open_stream(*file)) return *file + " cannot be read";
  return "";
}

class CurlRegistry final : public Registry {
 public:
  CurlRegistry(const Libcurl& curl, RegistryOptions options)
      : curl_(curl), options_(std::move(options)), handle_(curl.init(), curl.cleanup) {
    if (!handle_) throw_no_memory();
    set(CURLOPT_NOSIGNAL, 1L);
    set(CURLOPT_TIMEOUT_MS, static_cast<long>(options_.timeout_ms));
    set(CURLOPT_USERAGENT, "kparse/" KPARSE_VERSION_STRING);
    set(CURLOPT_ACCEPT_ENCODING, "");
    set(CURLOPT_PATH_AS_IS, 1L);
    set(CURLOPT_WRITEFUNCTION, &CurlRegistry::receive);
    set(CURLOPT_WRITEDATA, this);
    const auto set_text = [this](CURLoption option, const std::string& text) {
      if (!text.empty()) set(option, text.c_str());
    };
    set_text(CURLOPT_USERPWD, options_.user);
    set_text(CURLOPT_XOAUTH2_BEARER, options_.token);
    if (!options_.token.empty()) set(CURLOPT_HTTPAUTH, CURLAUTH_BEARER);
    set_text(CURLOPT_CAINFO, options_.ca_file);
    if (!options_.ca_file.empty()) set(CURLOPT_CAPATH, static_cast<const char*>(nullptr));
    set_text(CURLOPT_SSLCERT, options_.certificate_file);
    set_text(CURLOPT_SSLKEY, options_.key_file);
    // libcurl only reads the list, so it need not come from its allocator.
    headers_.resize(options_.headers.size());
    for (std::size_t i = 0; i < headers_.size(); ++i)
      headers_[i] = {options_.headers[i].data(), i + 1 < headers_.size() ? &headers_[i + 1] : nullptr};
    if (!headers_.empty()) set(CURLOPT_HTTPHEADER, headers_.data());
    set(CURLOPT_ERRORBUFFER, error_.data());
    set(CURLOPT_KEYPASSWD, "");  // Otherwise OpenSSL asks on the terminal.
  }

  // This blocks, also between retries, so the reading of a capture pauses during each request.
  Response get(const std::string& path) override {
    if (Clock::now() < paused_until_) return {Response::Kind::failed, pause_reason_};
    // Apicurio has its own interface beside the one that is like Confluent's.
    const bool apicurio = path.starts_with("/apis/registry/");
    const std::size_t base = apicurio ? options_.url.rfind("/apis/ccompat/") : options_.url.size();
    if (base == std::string::npos || (path == "/contexts" && options_.url.find("/contexts/") != std::string::npos))
      return {Response::Kind::not_found, ""};
    set(CURLOPT_URL, (options_.url.substr(0, base) + path).c_str());
    std::chrono::milliseconds patience(options_.timeout_ms), backoff(100);
    for (int attempt = 1;; ++attempt, backoff *= 2) {
      body_.clear();
      error_.front() = '\0';
      const CURLcode code = curl_.perform(handle_.get());
      if (code == CURLE_OUT_OF_MEMORY || std::exchange(out_of_memory_, false)) throw_no_memory();
      if (code == CURLE_WRITE_ERROR)
        return failure("sent more than " + std::to_string(most_response_bytes >> 20) + " MiB");
      if (code == CURLE_OPERATION_TIMEDOUT)
        return pause("timed out after " + std::to_string(options_.timeout_ms) + " ms");
      if (const std::string_view remedy = tls_problem(code); !remedy.empty()) return pause(std::string(remedy));
      long status = 0;
      curl_off_t retry_after_s = 0;
      (void)curl_.info(handle_.get(), CURLINFO_RESPONSE_CODE, &status);
      (void)curl_.info(handle_.get(), CURLINFO_RETRY_AFTER, &retry_after_s);
      const auto wait = std::max<std::chrono::milliseconds>(
          backoff, std::chrono::seconds(std::clamp<curl_off_t>(retry_after_s, 0, 86'400)));
      if (!may_pass(code, status) || attempt == most_attempts || wait > patience) {
        // In TLS 1.3, a server that wants a certificate may reset the connection before its alert is read.
        const bool may_want_certificate = options_.url.starts_with("https://") && options_.certificate_file.empty() &&
                                          code != CURLE_COULDNT_CONNECT && may_pass(code, 0);
        if (code != CURLE_OK)
          return pause(std::string("cannot be reached (") + curl_.describe(code) + ")" +
                       (may_want_certificate ? "; it may need a client certificate (--registry-cert)" : ""));
        return apicurio && status == 404 ? Response{Response::Kind::not_found, ""} : response_for(status);
      }
      std::this_thread::sleep_for(wait);
      patience -= wait;
    }
  }

 private:
  static constexpr int most_attempts = 4;

  /// The failures after which Confluent's client tries again.
  static bool may_pass(CURLcode code, long status) noexcept {
    if (code == CURLE_OK) return status == 408 || status == 429 || status == 500 || (status >= 502 && status <= 504);
    return code == CURLE_COULDNT_CONNECT || code == CURLE_GOT_NOTHING || code == CURLE_SEND_ERROR ||
           code == CURLE_RECV_ERROR || code == CURLE_PARTIAL_FILE || code == CURLE_HTTP2 || code == CURLE_HTTP2_STREAM;
  }

  /// Empty unless it is a failure of TLS that an option can fix.
  [[nodiscard]] std::string_view tls_problem(CURLcode code) const {
    if (code == CURLE_OK || !options_.url.starts_with("https://")) return "";
    const std::string_view detail = error_.data();
    const auto says = [detail](std::string_view text) { return detail.find(text) != std::string_view::npos; };
    if (code == CURLE_PEER_FAILED_VERIFICATION) {
      if (says("subject name")) return "has a certificate for another name; use that name in --registry";
      if (says("expired")) return "has a certificate that has expired";
      return "has a certificate that is not trusted; name its authority with --registry-ca";
    }
    if (code == CURLE_SSL_CACERT_BADFILE) return "was not asked: --registry-ca needs certificates in PEM";
    if (code == CURLE_SSL_CERTPROBLEM || says("private key"))
      return "was not asked: --registry-cert and --registry-key need a certificate and its key, in PEM without a "
             "password";
    if (says("wrong version number")) return "does not use TLS; try http:// in --registry";
    if (!says("alert")) return "";
    return options_.certificate_file.empty()
               ? "refused the TLS connection; give a client certificate with --registry-cert and --registry-key"
               : "refused the TLS connection; check the client certificate of --registry-cert";
  }

  template <class Value>
  void set(CURLoption option, Value value) {
    if (curl_.set(handle_.get(), option, value) == CURLE_OUT_OF_MEMORY) throw_no_memory();
  }

  static std::size_t receive(char* data, std::size_t /*one*/, std::size_t size, void* user) noexcept {
    auto& self = *static_cast<CurlRegistry*>(user);
    if (self.body_.size() + size > most_response_bytes) return 0;
    try {
      self.body_.append(data, size);
    } catch (const std::bad_alloc&) {
      self.out_of_memory_ = true;
      return 0;
    }
    return size;
  }

  /// The body of an error is never quoted, because it may repeat the credentials.
  Response response_for(long status) {
    server_errors_ = status == 500 ? server_errors_ + 1 : 0;
    if (status == 200) return {Response::Kind::found, std::move(body_)};
    // A registry's own error codes for what it lacks are 40401 to 40409.
    if (status == 404 && body_.find("4040") != std::string::npos) return {Response::Kind::not_found, ""};
    const std::string returned = "returned HTTP status " + std::to_string(status);
    if (status == 401)
      return pause(returned + (options_.user.empty() && options_.token.empty() ? " (it needs credentials)"
                                                                               : " (it refuses the credentials)"));
    if (status == 404) return failure(returned + " without a registry's error code (is the URL right?)");
    if (status == 403) return failure(returned + " (access is forbidden)");
    if (status == 429) return pause(returned + " (too many requests)");
    if (status == 503) return pause(returned + " (unavailable)");
    // Status 500 may concern only one schema.
    if (may_pass(CURLE_OK, status) && (status != 500 || server_errors_ >= 3)) return pause(returned);
    return failure(status / 100 == 3 ? returned + " (redirects are not followed)" : returned);
  }

  [[nodiscard]] Response failure(const std::string& what) const {
    return {Response::Kind::failed, options_.url + " " + what};
  }

  Response pause(const std::string& what) {
    paused_until_ = Clock::now() + SchemaSources::retry_after;
    pause_reason_ = failure(what).text;
    return failure(what);
  }

  const Libcurl& curl_;
  RegistryOptions options_;
  std::vector<curl_slist> headers_;
  std::array<char, CURL_ERROR_SIZE> error_{};
  std::unique_ptr<CURL, decltype(&curl_easy_cleanup)> handle_;
  int server_errors_ = 0;  ///< Requests in a row that ended with status 500.
  std::string body_, pause_reason_;
  Clock::time_point paused_until_ = Clock::time_point::min();
  bool out_of_memory_ = false;
};

}  // namespace

std::unique_ptr<Registry> open_registry(const RegistryOptions& options, std::string& error) {
  RegistryOptions normal = options;
  error = normalize(normal);
  if (!error.empty()) return nullptr;
  static const std::optional<Libcurl> curl = load_libcurl();
  if (curl) return std::make_unique<CurlRegistry>(*curl, std::move(normal));
  error = "libcurl is not installed (Debian: libcurl4)";
  return nullptr;
}

}  // namespace kparse::serde

#else

std::unique_ptr<kparse::serde::Registry> kparse::serde::open_registry(const RegistryOptions& /*options*/,
                                                                      std::string& error) {
  error = "this build of kparse cannot ask a registry; save its schemas for --schemas, or use a build with libcurl";
  return nullptr;
}

#endif
