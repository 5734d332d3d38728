// SPDX-License-Identifier: MIT
// The objects of the JSON log as one CSV table.
#pragma once

#include "analysis/render/csv_renderer.h"
#include "analysis/sheets/sheet.h"
#include "top/columns.h"

namespace kparse::top {

class CsvLog {
 public:
  /// Writes the header.
  CsvLog(Output& out, By by);
  CsvLog(const CsvLog&) = delete;
  CsvLog& operator=(const CsvLog&) = delete;

  /// `rows` visits the objects of one interval.
  void add(const sheets::Description& rows);

 private:
  CsvRenderer csv_;
  sheets::Sheet sheet_;
};

}  // namespace kparse::top
