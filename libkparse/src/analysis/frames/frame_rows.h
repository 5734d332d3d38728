// SPDX-License-Identifier: MIT
// The lines of `kparse frames`: one class for each format.
#pragma once

#include <memory>

#include "analysis/frames/connection_end.h"
#include "analysis/frames/frame_summary.h"
#include "kparse/analysis/fields.h"
#include "kparse/analysis/listing.h"
#include "kparse/analysis/output.h"
#include "kparse/events.h"
#include "protocol/schema/enums.h"

namespace kparse::analysis {

/// What the writer of a listing needs. All of it must outlive the writer.
struct ListingSetup : ListingOptions {
  const std::vector<std::string>& captures;
  FieldVisitor* rows = nullptr;  ///< Gets typed rows in place of the output: see kparse/analysis/rows.h.
  bool with_findings = false;    ///< Findings are printed between the messages, and have their diagnoses.
};

class MessageSelection;

class FrameRows {
 public:
  virtual ~FrameRows() = default;
  virtual void request(const ConversationInfo&, const Request&, const FrameSummary&, const Error&) = 0;
  virtual void response(const ConversationInfo&, const Response&, const FrameSummary&, const Error&) = 0;
  virtual void sasl(const ConversationInfo&, const SaslToken&) = 0;
  virtual void gap(const ConversationInfo&, const Gap&) = 0;
  virtual void other(const ConversationInfo&, Side from, std::string_view what, Stamp) = 0;
  virtual void end(const ConnectionEnd&) = 0;
};

[[nodiscard]] std::unique_ptr<FrameRows> make_frame_json(const ListingSetup&, Output&);
[[nodiscard]] std::unique_ptr<FrameRows> make_frame_text(const ListingSetup&, Output&);
/// Also for ListingSetup::rows.
[[nodiscard]] std::unique_ptr<FrameRows> make_frame_csv(const ListingSetup&, Output&);

/// The observer that writes `kparse dump`.
[[nodiscard]] std::unique_ptr<Observer> make_dump(const ListingSetup&, const Cluster&, Output&,
                                                  MessageSelection* = nullptr);

}  // namespace kparse::analysis
