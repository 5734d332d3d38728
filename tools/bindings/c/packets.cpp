// SPDX-License-Identifier: MIT
// kparse_capture and kparse_pipeline.
#include <algorithm>
#include <optional>

#include "bindings/c/invocation.h"
#include "bindings/c/summary.h"
#include "capture/file/damage.h"

using namespace kparse;
using namespace kparse::c;

struct kparse_capture {
  Invocation call{cli::Takes::nothing};
  std::unique_ptr<CaptureFiles> files;
};

struct kparse_pipeline {
  ReportInvocation report;
  Pipeline pipeline;

  /// The library has reported some errors itself, and only returns others.
  Result result(const Status& status) {
    Result made = report.call.take_result(cli::status_done);
    Result failure = result_of(status);
    failure.warnings = std::move(made.warnings);
    return failure;
  }
};

kparse_result* kparse_capture_open(const char* const* paths, kparse_capture** capture) {
  return entry(capture, [&](auto& made) {
    auto opened = std::make_unique<kparse_capture>();
    Invocation& call = opened->call;
    if (const int wrong = call.set_captures(words_of(paths))) return call.take_result(wrong);
    Result result = call.take_result(call.run([&](cli::Context& context) {
      opened->files = std::make_unique<CaptureFiles>(context.options.captures);
      return cli::status_done;
    }));
    if (opened->files) made = std::move(opened);
    return result;
  });
}

int kparse_capture_next(kparse_capture* capture, kparse_packet* packet) {
  Packet next;
  if (capture == nullptr || packet == nullptr || !capture->files->next(next)) return 0;
  *packet = {next.data.data(), next.data.size(), next.wire_length, next.link_type, next.stamp.time_ns};
  return 1;
}

kparse_result* kparse_capture_close(kparse_capture* capture) {
  const std::unique_ptr<kparse_capture> owned(capture);
  return entry([&]() -> Result {
    if (!owned) return {};
    cli::Diagnostics& diagnostics = owned->call.context().diagnostics;
    for (const capture::FileInfo& file : owned->files->inputs()) {
      if (!file.error.empty()) diagnostics.error(file.name, file.error);
      if (!file.damage) continue;
      const std::string text = capture::text_of(*file.damage);
      capture::is_unfinished(file) ? diagnostics.error(file.name, text) : diagnostics.warning(file.name, text);
    }
    const bool unfinished = std::ranges::any_of(owned->files->inputs(), capture::is_unfinished);
    const int status = cli::exit_status(owned->files->status());
    return owned->call.take_result(unfinished ? cli::status_input : status);
  });
}

kparse_result* kparse_pipeline_open(const char* const* options, kparse_pipeline** pipeline) {
  return entry(pipeline, [&](auto& made) -> Result {
    auto opened = std::make_unique<kparse_pipeline>();
    Invocation& call = opened->report.call;
    if (const int wrong = call.parse(words_of(options))) return call.take_result(wrong);
    cli::CommonOptions& o = call.options();
    for (const auto& [typed, resolved] : {std::tie(o.from, o.from_ns), std::tie(o.to, o.to_ns)}) {
      if (typed && typed->kind != cli::TypedTime::Kind::absolute)
        return {KPARSE_BAD_ARGUMENT, "without files, --from and --to must be absolute times"};
      if (typed) resolved = typed->ns;
    }
    if (const int wrong = call.prepare()) return call.take_result(wrong);
    if (const int wrong = opened->report.setup.load(call.context())) return call.take_result(wrong);
    o.warns_of_not_seen = false;
    opened->pipeline = Pipeline(o, opened->report.setup.analyzers());
    made = std::move(opened);
    return call.take_result(cli::status_done);
  });
}

kparse_result* kparse_pipeline_feed(kparse_pipeline* pipeline, const kparse_packet* packet) {
  return entry([&] {
    if (pipeline == nullptr || packet == nullptr || (packet->bytes == nullptr && packet->size > 0))
      return null_argument();
    Packet next;
    next.data = {static_cast<const std::uint8_t*>(packet->bytes), packet->size};
    next.wire_length = packet->wire_size;
    next.link_type = packet->link_type;
    next.stamp.time_ns = packet->time_ns;
    return pipeline->result(pipeline->pipeline.feed(next));
  });
}

kparse_result* kparse_pipeline_finish(kparse_pipeline* pipeline, kparse_summary** summary) {
  return entry(summary, [&](auto& made) {
    if (pipeline == nullptr) return null_argument();
    made = std::make_unique<kparse_summary>();
    made->view = pipeline->report.setup.view();
    return pipeline->result(pipeline->pipeline.finish(made->summary));
  });
}

void kparse_pipeline_free(kparse_pipeline* pipeline) { delete pipeline; }
