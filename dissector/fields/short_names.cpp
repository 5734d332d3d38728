// SPDX-License-Identifier: GPL-2.0-or-later
#include "short_names.h"

#include <array>

#include "compat.h"
#include "fields.h"
#include "items.h"
#include "protocol/info/tables.h"

namespace kparse::dissector {
namespace {

constexpr std::size_t most_short_names = 32;
std::array<int, most_short_names> short_name_fields;

ftenum type_of_short_name(Type type) noexcept {
  if (type == Type::string) return FT_STRING;
  if (type == Type::boolean) return FT_BOOLEAN;
  return type == Type::int64 ? FT_INT64 : FT_INT32;
}

}  // namespace

void register_short_names(int proto) {
  static std::array<hf_register_info, most_short_names> rows;
  short_name_fields.fill(-1);
  std::size_t count = 0;
  for (const ShortName& name : tables::short_names) {
    const ftenum type = type_of_short_name(name.type);
    const int display = type == FT_STRING || type == FT_BOOLEAN ? BASE_NONE : BASE_DEC;
    rows[count] = {&short_name_fields[count], {name.label, name.name, type, display, nullptr, 0, name.help, HFILL}};
    ++count;
  }
  proto_register_field_array(proto, rows.data(), static_cast<int>(count));
  fields.any_offset = proto_registrar_get_id_byname("kparse.offset");
  fields.any_transactional_id = proto_registrar_get_id_byname("kparse.transactional_id");
  fields.any_producer_id = proto_registrar_get_id_byname("kparse.producer_id");
  fields.any_producer_epoch = proto_registrar_get_id_byname("kparse.producer_epoch");
}

int short_name_field(std::size_t bit) noexcept { return short_name_fields[bit]; }

std::uint32_t short_names_of(NodeId node) noexcept { return tables::field_uses[node].short_names; }

std::uint32_t short_names_asked_for() {
  std::uint32_t bits = 0;
  for (std::size_t i = 0; i < tables::short_names.size(); ++i)
    if (asked_for(short_name_fields[i])) bits |= 1U << i;
  return bits;
}

}  // namespace kparse::dissector
