// SPDX-License-Identifier: MIT
// The special members of the largest results. They have hundreds of containers, which every unit that creates, copies
// or destroys a result would otherwise compile again.
#include "kparse/analysis/summary.h"

namespace kparse::analysis {

Summary::Summary() = default;
Summary::Summary(const Summary& other) = default;
Summary::Summary(Summary&& other) noexcept = default;
Summary& Summary::operator=(const Summary& other) = default;
Summary& Summary::operator=(Summary&& other) noexcept = default;
Summary::~Summary() = default;

RunStats::RunStats() = default;
RunStats::RunStats(const RunStats& other) = default;
RunStats::RunStats(RunStats&& other) noexcept = default;
RunStats& RunStats::operator=(const RunStats& other) = default;
RunStats& RunStats::operator=(RunStats&& other) noexcept = default;
RunStats::~RunStats() = default;

namespace report {

Traffic::Traffic() = default;
Traffic::Traffic(const Traffic& other) = default;
Traffic::Traffic(Traffic&& other) noexcept = default;
Traffic& Traffic::operator=(const Traffic& other) = default;
Traffic& Traffic::operator=(Traffic&& other) noexcept = default;
Traffic::~Traffic() = default;

}  // namespace report

namespace timeline {

Timeline::Timeline() = default;
Timeline::Timeline(const Timeline& other) = default;
Timeline::Timeline(Timeline&& other) noexcept = default;
Timeline& Timeline::operator=(const Timeline& other) = default;
Timeline& Timeline::operator=(Timeline&& other) noexcept = default;
Timeline::~Timeline() = default;

}  // namespace timeline
}  // namespace kparse::analysis
