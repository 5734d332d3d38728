// SPDX-License-Identifier: MIT
#pragma once

#include "kparse/analysis/render.h"

struct kparse_summary {
  kparse::analysis::Summary summary;
  kparse::analysis::RenderOptions view;
};
