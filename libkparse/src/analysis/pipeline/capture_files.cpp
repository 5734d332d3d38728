// SPDX-License-Identifier: MIT
#include <new>

#include "analysis/pipeline/event_source.h"
#include "analysis/render/guard.h"
#include "capture/file/timeline.h"
#include "kparse/analysis/packet_source.h"

namespace kparse::analysis {

struct CaptureFiles::Impl : capture::Timeline {
  using Timeline::Timeline;
  bool ended = false;
  std::vector<capture::FileInfo> so_far;
};

CaptureFiles::CaptureFiles(const std::vector<std::string>& names) noexcept {
  try {
    impl_ = std::make_unique<Impl>(names);
    impl_->open();
  } catch (const std::bad_alloc&) {
    impl_.reset();
  }
}

CaptureFiles::~CaptureFiles() = default;

bool CaptureFiles::next(Packet& packet) noexcept {
  try {
    const Packet* const found = impl_ ? impl_->next() : nullptr;
    if (found != nullptr) packet = *found;
    if (impl_) impl_->ended = found == nullptr;
    return found != nullptr;
  } catch (const std::bad_alloc&) {
    impl_.reset();
    return false;
  }
}

Status CaptureFiles::status() const noexcept {
  return impl_ ? guarded([this] { return status_of_inputs(inputs()); }) : Status{Failure::out_of_memory};
}

std::span<const capture::FileInfo> CaptureFiles::inputs() const {
  if (!impl_) return {};
  if (impl_->ended) return impl_->files();
  impl_->so_far = impl_->files_so_far();
  return impl_->so_far;
}

std::span<const capture::ClockOffset> CaptureFiles::clocks() const noexcept {
  return impl_ ? std::span(impl_->clocks()) : std::span<const capture::ClockOffset>();
}

std::span<const capture::Secret> CaptureFiles::secrets() const noexcept {
  return impl_ ? std::span(impl_->secrets()) : std::span<const capture::Secret>();
}

}  // namespace kparse::analysis
