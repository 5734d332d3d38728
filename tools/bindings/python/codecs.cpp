// SPDX-License-Identifier: MIT
#include "bindings/python/codecs.h"

#include <nanobind/stl/optional.h>
#include <nanobind/stl/pair.h>
#include <nanobind/stl/string.h>
#include <nanobind/stl/vector.h>

#include "kparse/diagnosis.h"
#include "kparse/header_set.h"
#include "kparse/xerial.h"

namespace nb = nanobind;

namespace kparse::python {
namespace {

std::string_view view_of(const nb::bytes& bytes) { return {bytes.c_str(), bytes.size()}; }

nb::bytes to_python(const std::string& bytes) { return nb::bytes(bytes.data(), bytes.size()); }

nb::list to_python(const HeaderSet& headers) {
  nb::list list;
  for (const auto& [name, value] : headers)
    list.append(nb::make_tuple(to_python(name), value ? nb::object(to_python(*value)) : nb::none()));
  return list;
}

nb::list to_python(const std::vector<Mistake>& mistakes) {
  nb::list list;
  for (const Mistake& mistake : mistakes)
    list.append(
        nb::make_tuple(mistake.kind, mistake.field, mistake.offset, mistake.message + '\n' + excerpt_text(mistake)));
  return list;
}

/// Runs `call` without the GIL. Returns its data, and the text of its error, which is empty if it has none.
template <class Call>
nb::tuple run_codec(const Call& call) {
  const auto result = [&] {
    const nb::gil_scoped_release released;
    return call();
  }();
  throw_if_no_memory(result.error);
  return nb::make_tuple(to_python(result.data), result.error ? to_string(result.error) : "");
}

}  // namespace

void define_codecs(nb::module_& module) {
  module.def("encode_xerial", [](const nb::bytes& data, std::uint32_t block_size) {
    return run_codec([block_size, view = view_of(data)] { return encode_xerial(view, block_size); });
  });
  module.def("decode_xerial", [](const nb::bytes& data, std::uint64_t max_size) {
    return run_codec([max_size, view = view_of(data)] { return decode_xerial(view, {.max_out = max_size}); });
  });
  module.def("diagnose_xerial", [](const nb::bytes& data, std::uint64_t max_size) {
    return run_codec([max_size, view = view_of(data)] { return diagnose_xerial(view, {.max_out = max_size}); });
  });
  module.def("encode_header_set", [](const std::vector<std::pair<nb::bytes, std::optional<nb::bytes>>>& pairs) {
    HeaderSet headers;
    for (const auto& [name, value] : pairs)
      headers.emplace_back(std::string(view_of(name)),
                           value ? std::optional<std::string>(view_of(*value)) : std::nullopt);
    return run_codec([&headers] { return encode_header_set(headers); });
  });
  module.def("decode_header_set", [](const nb::bytes& data) {
    return run_codec([view = view_of(data)] { return decode_header_set(view); });
  });
  module.def("diagnose_header_set", [](const nb::bytes& data) {
    return run_codec([view = view_of(data)] { return diagnose_header_set(view); });
  });
}

}  // namespace kparse::python
