#include "kparse/xerial.h"
#include "probe.h"
USE(::kparse::encode_xerial(::kparse::Bytes()))
USE(::kparse::encode_xerial(std::string_view()))
USE(::kparse::encode_xerial(::kparse::Bytes(), 1024))
USE(::kparse::encode_xerial(std::string_view(), 1024))
USE(::kparse::decode_xerial(::kparse::Bytes()))
USE(::kparse::decode_xerial(std::string_view()))
USE(::kparse::decode_xerial(::kparse::Bytes(), ::kparse::DecompressLimits()))
USE(::kparse::decode_xerial(std::string_view(), ::kparse::DecompressLimits()))
