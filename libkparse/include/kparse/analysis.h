// SPDX-License-Identifier: MIT
// Everything in kparse::analysis, the library that reads captures, analyses them and renders the results.
// CMake: find_package(kparse COMPONENTS analysis) and the target kparse::analysis. pkg-config: kparse-analysis.
#pragma once

#include "kparse/analysis/analyzer.h"
#include "kparse/analysis/diff.h"
#include "kparse/analysis/for_each_record.h"
#include "kparse/analysis/inputs.h"
#include "kparse/analysis/listing.h"
#include "kparse/analysis/live_source.h"
#include "kparse/analysis/packet_source.h"
#include "kparse/analysis/parts.h"
#include "kparse/analysis/pipeline.h"
#include "kparse/analysis/render.h"
#include "kparse/analysis/rows.h"
#include "kparse/analysis/summary.h"
#include "kparse/kparse.h"
