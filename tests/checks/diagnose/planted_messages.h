// SPDX-License-Identifier: MIT
// Plants each kind of mistake in the messages that Kafka's own classes wrote.
// The encoder here shares no code with the diagnosis.
#pragma once

#include <array>
#include <functional>
#include <optional>
#include <random>

#include "kparse/tree.h"
#include "planting.h"

namespace kparse::planting {

using What = TreeNode::What;

inline constexpr std::int32_t correlation_id = 177'001;

struct Vector {
  const Message* message;
  int version;
  std::string body;
  Padding padding = {};  ///< That of the body's varints, outside tagged fields.
};

inline const std::vector<Vector>& golden_messages() {
  static const std::vector<Vector> all = [] {
    std::vector<Vector> found;
    for (const char* release : {"4.4.0", "3.9.1"}) {
      each_vector("messages-" + std::string(release) + "-clients.jsonl.gz", [&](const auto& line, const auto& bytes) {
        const Message* const message = find_message(line["message"].GetString());
        if (message != nullptr && (message->kind == Kind::request || message->kind == Kind::response) &&
            !line.HasMember("layout"))
          found.push_back({message, line["version"].GetInt(), bytes});
      });
    }
    return found;
  }();
  return all;
}

inline bool has_header_tags(const Message& message, int version) {
  return message.flexible.has(version) && message.name != "ApiVersionsResponse";
}

inline std::string header(const Message& message, int version, bool tags) {
  std::string bytes = big_endian(correlation_id, 4);
  if (message.kind == Kind::request) {
    bytes = big_endian(message.api_key, 2) + big_endian(version, 2) + bytes;
    if (message.name != "ControlledShutdownRequest" || version > 0) bytes += big_endian(4, 2) + "test";
  }
  return bytes + std::string(tags ? 1 : 0, '\0');
}

inline std::string framed(const std::string& content) { return big_endian(std::ssize(content), 4) + content; }

inline std::string message_bytes(const Vector& v, const std::string& body) {
  return framed(header(*v.message, v.version, has_header_tags(*v.message, v.version)) + body);
}

struct PlantedMessage {
  std::string kind;   ///< Mistake::kind
  std::string field;  ///< A path without indexes, or empty if the mistake is in no one field.
  const Message* message;
  int version;                ///< The one that is declared.
  std::string bytes;          ///< From the size field on.
  std::string original = {};  ///< Likewise, without the mistake.
};
using UsePlanted = std::function<void(const PlantedMessage&)>;

/// A field, or a tag buffer, outside tagged fields.
struct Spot {
  const TreeNode* row;
  bool element, flexible;
  std::string_view bytes;
  std::size_t prefix = 0;  ///< The size of its length.
  std::optional<std::int64_t> length = {};
  std::string_view successor = {};  ///< The bytes of the next field.
  std::size_t padding = 0;          ///< The least size of its length, if that is a varint.

  [[nodiscard]] bool is_text() const {
    return field(row->node).type == Type::string && (element || !field(row->node).array);
  }
  [[nodiscard]] bool is_field() const { return !element && row->what != What::framing && row->what != What::structure; }
  [[nodiscard]] bool is_tag_buffer() const { return row->what == What::framing; }
};

struct Change {
  std::size_t skip, erase;
  std::string insert;
};
using Planted = std::optional<Change>;

inline bool is_plain_field(const TreeNode& row) {
  return !row.tagged && row.what != What::framing && row.what != What::unknown_tag &&
         (field(row.node).array || field(row.node).type != Type::structure);
}

inline std::string_view successor_of(const Vector& v, std::span<const TreeNode> rows, std::size_t index) {
  const std::size_t next = std::max<std::size_t>(rows[index].end, index + 1);
  if (next == rows.size() || rows[next].parent != rows[index].parent || !is_plain_field(rows[index]) ||
      !is_plain_field(rows[next]))
    return {};
  return std::string_view(v.body).substr(rows[next].offset, rows[next].length);
}

inline std::vector<Spot> spots_of(const Vector& v, const Tree& tree) {
  std::vector<Spot> spots;
  const auto rows = tree.nodes();
  const bool flexible = v.message->flexible.has(v.version);
  for (std::size_t i = 0; i < rows.size(); i = rows[i].tagged ? std::max<std::size_t>(rows[i].end, i + 1) : i + 1) {
    const TreeNode& row = rows[i];
    if (row.tagged || row.what == What::unknown_tag) continue;
    const TreeNode* const parent = row.parent == TreeNode::none ? nullptr : &rows[row.parent];
    Spot spot{&row, parent != nullptr && parent->what == What::array, flexible,
              std::string_view(v.body).substr(row.offset, row.length)};
    if (row.what == What::framing && (spot.element || spot.bytes != padded(varint(0), v.padding.of_others) ||
                                      row.offset + row.length != parent->offset + parent->length))
      continue;
    if (row.what == What::array) {
      spot.prefix = rows[i + 1].length;
      spot.length = row.integer;
    } else if (row.what == What::string || row.what == What::bytes || row.what == What::records) {
      spot.prefix = row.length - row.value_length;
      spot.length = row.value_length;
    } else if (row.what == What::null && (field(row.node).array || field(row.node).type != Type::structure)) {
      spot.prefix = row.length;
      spot.length = -1;
    }
    if (spot.is_field()) spot.successor = successor_of(v, rows, i);
    spot.padding = v.padding.of_lengths;
    spots.push_back(spot);
  }
  return spots;
}

inline Vector with_padding(const Vector& v, const Tree& tree, Padding padding) {
  Vector result{v.message, v.version, v.body, padding};
  const std::vector<Spot> spots = spots_of(v, tree);
  for (auto s = spots.rbegin(); s != spots.rend(); ++s) {
    const std::size_t size = s->is_tag_buffer() ? 1 : s->prefix, at = s->row->offset;
    if (size > 0)
      result.body.replace(at, size,
                          padded(v.body.substr(at, size), s->length ? padding.of_lengths : padding.of_others));
  }
  return result;
}

inline Planted new_length(const Spot& s, bool possible, const std::function<std::string(std::int64_t)>& write) {
  return possible && s.length ? Planted({0, s.prefix, write(*s.length)}) : std::nullopt;
}

inline std::string right_length(const Spot& s, std::int64_t n) {
  return s.flexible ? padded(varint(n + 1), s.padding) : big_endian(n, s.prefix);
}

inline Planted wrong_count(const Spot& s, unsigned random) {
  // In a flexible version, one too few is the mistake "off-by-one".
  const std::array<std::int64_t, 5> errors = {1, 2, 40, -2, s.flexible ? -3 : -1};
  const std::int64_t count = s.length.value_or(0) + errors[random % errors.size()];
  return new_length(s, s.row->what == What::array && count >= 0, [&](auto) { return right_length(s, count); });
}

inline Planted wrong_null(const Spot& s, unsigned random) {
  if (s.row->what != What::null) return std::nullopt;
  if (!s.length) return Planted({0, 1, std::string(1, '\0')});
  return Planted({0, s.prefix, s.flexible && random % 2 == 0 ? varint(UINT32_MAX) : "\xff"});
}

inline Planted swapped_fields(const Spot& s, unsigned /*random*/) {
  if (s.successor.empty()) return std::nullopt;
  return Planted({0, s.bytes.size() + s.successor.size(), std::string(s.successor).append(s.bytes)});
}

enum class Reach : std::uint8_t { one_place, one_field, throughout };

struct FieldMistake {
  std::string kind;
  Reach widest;
  std::function<Planted(const Spot&, unsigned random)> plant;
  Reach narrowest = Reach::one_place;
};

inline std::vector<FieldMistake> field_mistakes() {
  using N = std::int64_t;
  return {
      {"zigzag", Reach::throughout,
       [](auto& s, auto) {
         return new_length(s, s.flexible, [&](N n) { return padded(signed_varint(n + 1), s.padding); });
       }},
      {"off-by-one", Reach::throughout,
       [](auto& s, auto) {
         return new_length(s, s.flexible, [&](N n) { return padded(varint(std::max<N>(n, 0)), s.padding); });
       }},
      {"classic-length", Reach::throughout,
       [](auto& s, auto) {
         return new_length(s, s.flexible, [&](N n) { return big_endian(n, s.is_text() ? 2 : 4); });
       }},
      {"compact-length", Reach::throughout,
       [](auto& s, auto) { return new_length(s, !s.flexible, [](N n) { return varint(n + 1); }); }},
      {"byte-order", Reach::throughout,
       [](auto& s, auto) {
         return new_length(s, !s.flexible, [&](N n) { return reversed(big_endian(n, s.prefix)); });
       }},
      {"characters", Reach::throughout,
       [](auto& s, auto) {
         return new_length(s, s.row->what == What::string,
                           [&](N) { return right_length(s, code_points(s.bytes.substr(s.prefix))); });
       }},
      {"counts-itself", Reach::one_field,
       [](auto& s, auto) {
         return new_length(s, !s.flexible && (s.row->what == What::bytes || s.row->what == What::records),
                           [&](N n) { return right_length(s, n + 4); });
       }},
      {"width", Reach::one_field,
       [](const Spot& s, unsigned random) -> Planted {
         if (s.length) return new_length(s, !s.flexible, [&](N n) { return big_endian(n, 6 - s.prefix); });
         const std::size_t size = s.bytes.size(),
                           width = size == 8 || (size > 1 && random % 2 == 0) ? size / 2 : 2 * size;
         return s.row->what == What::integer ? Planted({0, size, big_endian(s.row->integer, width)}) : std::nullopt;
       }},
      {"missing-field", Reach::one_field,
       [](auto& s, auto) { return s.is_field() ? Planted({0, s.bytes.size(), ""}) : std::nullopt; }},
      {"extra-field", Reach::one_field,
       [](auto& s, unsigned random) {
         return s.is_field() ? Planted({0, 0, big_endian(N{random / 4 % 5} - 1, 1U << random % 4)}) : std::nullopt;
       }},
      {"missing-tag-buffer", Reach::throughout,
       [](auto& s, auto) { return s.is_tag_buffer() ? Planted({0, s.bytes.size(), ""}) : std::nullopt; }},
      {"extra-tag-buffer", Reach::throughout,
       [](auto& s, auto) {
         return s.row->what == What::structure && !s.flexible ? Planted({s.bytes.size(), 0, std::string(1, '\0')})
                                                              : std::nullopt;
       }},
      {"wrong-count", Reach::one_place, wrong_count},
      {"null-marker", Reach::throughout, wrong_null},
      {"swapped-fields", Reach::one_field, swapped_fields, Reach::one_field},
  };
}

inline std::string path_without_indexes(NodeId node) {
  std::array<char, 256> room{};
  const std::string_view path = path_of(node, room);
  return std::string(path.empty() ? "body" : path);
}

/// At one place, in one field wherever it occurs, or throughout.
inline void plant_in_fields(const Vector& v, const std::vector<Spot>& spots, const FieldMistake& mistake,
                            std::mt19937& random, const UsePlanted& use) {
  const auto choice = static_cast<unsigned>(random());
  std::vector<std::pair<const Spot*, Change>> changes;
  for (const Spot& spot : spots)
    if (const Planted c = mistake.plant(spot, choice);
        c && v.body.substr(spot.row->offset + c->skip, c->erase) != c->insert)
      changes.emplace_back(&spot, *c);
  if (changes.empty()) return;
  const Spot* const chosen = changes[random() % changes.size()].first;
  const Reach reach =
      std::max(mistake.narrowest, static_cast<Reach>(random() % (static_cast<unsigned>(mistake.widest) + 1)));
  std::erase_if(changes, [&](const auto& c) {
    const bool same_field = c.first->row->node == chosen->row->node && c.first->element == chosen->element;
    return reach == Reach::one_place ? c.first != chosen : reach == Reach::one_field && !same_field;
  });
  // Tagged fields would need the mistake too.
  if (reach == Reach::throughout && v.message->flexible.has(v.version) &&
      std::count_if(spots.begin(), spots.end(), [](const Spot& s) { return s.is_tag_buffer(); }) !=
          std::count_if(spots.begin(), spots.end(), [](const Spot& s) { return s.row->what == What::structure; }))
    return;
  const auto position = [](const auto& c) { return c.first->row->offset + c.second.skip; };
  std::stable_sort(changes.begin(), changes.end(), [&](auto& a, auto& b) { return position(a) > position(b); });
  std::string body = v.body;
  for (const auto& c : changes) body.replace(position(c), c.second.erase, c.second.insert);
  use({mistake.kind, reach == Reach::throughout ? "" : path_without_indexes(chosen->row->node), v.message, v.version,
       message_bytes(v, body)});
}

inline void plant_around_body(const Vector& v, std::mt19937& random, const UsePlanted& use) {
  const bool tags = has_header_tags(*v.message, v.version);
  const std::string whole = message_bytes(v, v.body), content = whole.substr(4);
  const auto add = [&](const char* kind, const char* field, const Vector& as, const std::string& bytes) {
    use({kind, field, as.message, as.version, bytes});
  };
  add(tags ? "missing-tag-buffer" : "extra-tag-buffer", "header", v,
      framed(header(*v.message, v.version, !tags) + v.body));
  Vector other = v;
  other.version += random() % 2 == 0 ? 1 : -1;
  if (v.message->versions.has(other.version)) add("other-version", "", other, message_bytes(other, v.body));
  if (const auto choice = random() % 3; choice == 0) {
    add("counts-itself", "size", v, big_endian(std::ssize(whole), 4) + content);
  } else {
    add(choice == 1 ? "byte-order" : "missing-size", "size", v,
        (choice == 1 ? reversed(whole.substr(0, 4)) : "") + content);
  }
}

/// Calls `use` with each kind of mistake in one of every `one_in` golden messages. Some of the results still decode.
/// With a padding, only flexible versions are used, since the others have no varints.
inline void each_planted_message(unsigned one_in, const UsePlanted& use, std::optional<Padding> padding = {},
                                 int rounds = 1) {
  std::mt19937 random(55), choice(58);  // NOLINT(cert-*): the test must be repeatable.
  ProgramSet programs(Interest::everything());
  Tree tree;
  const std::vector<FieldMistake> mistakes = field_mistakes();
  for (Vector v : golden_messages()) {
    if (v.body.size() > 2000 || (padding ? choice() : random()) % one_in != 0) continue;
    if (padding && !v.message->flexible.has(v.version)) continue;
    ASSERT_FALSE(tree.fill(programs, {.message = v.message, .version = v.version}, view(v.body)));
    if (padding) {
      v = with_padding(v, tree, *padding);
      ASSERT_FALSE(tree.fill(programs, {.message = v.message, .version = v.version}, view(v.body)));
    }
    const std::vector<Spot> spots = spots_of(v, tree);
    const UsePlanted with_original = [&](PlantedMessage planted) {
      planted.original = message_bytes(v, v.body);
      use(planted);
    };
    for (int round = 0; round < rounds; ++round)
      for (const FieldMistake& mistake : mistakes) plant_in_fields(v, spots, mistake, random, with_original);
    plant_around_body(v, random, with_original);
  }
}

}  // namespace kparse::planting
