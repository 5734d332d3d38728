#include "kparse/diagnosis.h"
#include "probe.h"
USE(::kparse::diagnose_header_set(::kparse::Bytes()))
USE(::kparse::diagnose_header_set(std::string_view()))
USE(::kparse::diagnose_xerial(::kparse::Bytes()))
USE(::kparse::diagnose_xerial(std::string_view()))
USE(::kparse::diagnose_xerial(::kparse::Bytes(), ::kparse::DecompressLimits()))
USE(::kparse::diagnose_xerial(std::string_view(), ::kparse::DecompressLimits()))
