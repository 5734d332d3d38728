// SPDX-License-Identifier: MIT
// Plants each kind of mistake in the messages that Kafka's own classes wrote.
#include <functional>
#include <optional>
#include <random>
#include <set>

#include "kparse/tree.h"
#include "planting.h"

namespace kparse::planting {
namespace {

using diagnose::Diagnoser;
using What = TreeNode::What;

constexpr std::int32_t correlation_id = 177'001;

struct Vector {
  const Message* message;
  int version;
  std::string body;
};

const std::vector<Vector>& golden_messages() {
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

bool has_header_tags(const Message& message, int version) {
  return message.flexible.has(version) && message.name != "ApiVersionsResponse";
}

std::string header(const Message& message, int version, bool tags) {
  std::string bytes = big_endian(correlation_id, 4);
  if (message.kind == Kind::request) {
    bytes = big_endian(message.api_key, 2) + big_endian(version, 2) + bytes;
    if (message.name != "ControlledShutdownRequest" || version > 0) bytes += big_endian(4, 2) + "test";
  }
  return bytes + std::string(tags ? 1 : 0, '\0');
}

std::string framed(const std::string& content) { return big_endian(std::ssize(content), 4) + content; }

std::string message_bytes(const Vector& v, const std::string& body) {
  return framed(header(*v.message, v.version, has_header_tags(*v.message, v.version)) + body);
}

diagnose::Diagnosis diagnosis_of(const Vector& v, const std::string& bytes,
                                 diagnose::Extent extent = diagnose::Extent::whole) {
  return Diagnoser().message({.bytes = view(bytes),
                              .extent = extent,
                              .message = v.message,
                              .version = v.version,
                              .correlation_id = correlation_id});
}

/// A field, or a tag buffer, outside tagged fields.
struct Spot {
  const TreeNode* row;
  bool element, flexible;
  std::string_view bytes;
  std::size_t prefix = 0;  ///< The size of its length.
  std::optional<std::int64_t> length = {};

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

std::vector<Spot> spots_of(const Vector& v, const Tree& tree) {
  std::vector<Spot> spots;
  const auto rows = tree.nodes();
  const bool flexible = v.message->flexible.has(v.version);
  for (std::size_t i = 0; i < rows.size(); i = rows[i].tagged ? std::max<std::size_t>(rows[i].end, i + 1) : i + 1) {
    const TreeNode& row = rows[i];
    if (row.tagged || row.what == What::unknown_tag) continue;
    const TreeNode* const parent = row.parent == TreeNode::none ? nullptr : &rows[row.parent];
    Spot spot{&row, parent != nullptr && parent->what == What::array, flexible,
              std::string_view(v.body).substr(row.offset, row.length)};
    if (row.what == What::framing &&
        (spot.element || spot.bytes != std::string(1, '\0') || row.offset + 1 != parent->offset + parent->length))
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
    spots.push_back(spot);
  }
  return spots;
}

Planted new_length(const Spot& s, bool possible, const std::function<std::string(std::int64_t)>& write) {
  return possible && s.length ? Planted({0, s.prefix, write(*s.length)}) : std::nullopt;
}

std::string right_length(const Spot& s, std::int64_t n) { return s.flexible ? varint(n + 1) : big_endian(n, s.prefix); }

struct FieldMistake {
  std::string kind;
  bool throughout;
  std::function<Planted(const Spot&, unsigned random)> plant;
};

std::vector<FieldMistake> field_mistakes() {
  using N = std::int64_t;
  return {
      {"zigzag", true,
       [](auto& s, auto) { return new_length(s, s.flexible, [](N n) { return signed_varint(n + 1); }); }},
      {"off-by-one", true,
       [](auto& s, auto) { return new_length(s, s.flexible, [](N n) { return varint(std::max<N>(n, 0)); }); }},
      {"classic-length", true,
       [](auto& s, auto) {
         return new_length(s, s.flexible, [&](N n) { return big_endian(n, s.is_text() ? 2 : 4); });
       }},
      {"compact-length", true,
       [](auto& s, auto) { return new_length(s, !s.flexible, [](N n) { return varint(n + 1); }); }},
      {"byte-order", true,
       [](auto& s, auto) {
         return new_length(s, !s.flexible, [&](N n) { return reversed(big_endian(n, s.prefix)); });
       }},
      {"characters", true,
       [](auto& s, auto) {
         return new_length(s, s.row->what == What::string,
                           [&](N) { return right_length(s, code_points(s.bytes.substr(s.prefix))); });
       }},
      {"counts-itself", false,
       [](auto& s, auto) {
         return new_length(s, !s.flexible && (s.row->what == What::bytes || s.row->what == What::records),
                           [&](N n) { return right_length(s, n + 4); });
       }},
      {"width", false,
       [](const Spot& s, unsigned random) -> Planted {
         if (s.length) return new_length(s, !s.flexible, [&](N n) { return big_endian(n, 6 - s.prefix); });
         const std::size_t size = s.bytes.size(),
                           width = size == 8 || (size > 1 && random % 2 == 0) ? size / 2 : 2 * size;
         return s.row->what == What::integer ? Planted({0, size, big_endian(s.row->integer, width)}) : std::nullopt;
       }},
      {"missing-field", false,
       [](auto& s, auto) {
         return s.is_field() ? Planted({0, s.bytes.size(), ""}) : std::nullopt;
       }},
      {"extra-field", false,
       [](auto& s, unsigned random) {
         return s.is_field() ? Planted({0, 0, big_endian(N{random / 4 % 5} - 1, 1U << random % 4)}) : std::nullopt;
       }},
      {"missing-tag-buffer", true,
       [](auto& s, auto) {
         return s.is_tag_buffer() ? Planted({0, 1, ""}) : std::nullopt;
       }},
      {"extra-tag-buffer", true,
       [](auto& s, auto) {
         return s.row->what == What::structure && !s.flexible ? Planted({s.bytes.size(), 0, std::string(1, '\0')})
                                                              : std::nullopt;
       }},
  };
}

std::string path_without_indexes(NodeId node) {
  std::array<char, 256> room{};
  const std::string_view path = path_of(node, room);
  return std::string(path.empty() ? "body" : path);
}

/// At one place, in one field wherever it occurs, or throughout.
void plant_in_fields(const Vector& v, const std::vector<Spot>& spots, const FieldMistake& mistake, std::mt19937& random,
                     Score& score) {
  const auto choice = static_cast<unsigned>(random());
  std::vector<std::pair<const Spot*, Change>> changes;
  for (const Spot& spot : spots)
    if (const Planted c = mistake.plant(spot, choice); c && spot.bytes.substr(c->skip, c->erase) != c->insert)
      changes.emplace_back(&spot, *c);
  if (changes.empty()) return;
  const Spot* const chosen = changes[random() % changes.size()].first;
  const auto scope = random() % (mistake.throughout ? 3 : 2);
  std::erase_if(changes, [&](const auto& c) {
    const bool same_field = c.first->row->node == chosen->row->node && c.first->element == chosen->element;
    return scope == 0 ? c.first != chosen : scope == 1 && !same_field;
  });
  // Tagged fields would need the mistake too.
  if (scope == 2 && v.message->flexible.has(v.version) &&
      std::count_if(spots.begin(), spots.end(), [](const Spot& s) { return s.is_tag_buffer(); }) !=
          std::count_if(spots.begin(), spots.end(), [](const Spot& s) { return s.row->what == What::structure; }))
    return;
  const auto position = [](const auto& c) { return c.first->row->offset + c.second.skip; };
  std::stable_sort(changes.begin(), changes.end(), [&](auto& a, auto& b) { return position(a) > position(b); });
  std::string body = v.body;
  for (const auto& c : changes) body.replace(position(c), c.second.erase, c.second.insert);
  const diagnose::Diagnosis diagnosis = diagnosis_of(v, message_bytes(v, body));
  if (!diagnosis.mistakes.empty())
    score.add(mistake.kind, scope == 2 ? "" : path_without_indexes(chosen->row->node), diagnosis);
}

void plant_around_body(const Vector& v, std::mt19937& random, Score& score) {
  const bool tags = has_header_tags(*v.message, v.version);
  const std::string whole = message_bytes(v, v.body), content = whole.substr(4);
  const auto add = [&](const char* kind, const char* field, const Vector& as, const std::string& bytes) {
    if (const auto diagnosis = diagnosis_of(as, bytes); !diagnosis.mistakes.empty()) score.add(kind, field, diagnosis);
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

TEST(PlantedMistakes, AreNamedInMessages) {
  std::mt19937 random(55);  // NOLINT(cert-*): the test must be repeatable.
  ProgramSet programs(Interest::everything());
  Tree tree;
  Score score;
  std::set<int> planted_apis;
  const std::vector<FieldMistake> mistakes = field_mistakes();
  for (const Vector& v : golden_messages()) {
    if (v.body.size() > 2000 || random() % 5 != 0) continue;
    ASSERT_FALSE(tree.fill(programs, {.message = v.message, .version = v.version}, view(v.body)));
    const std::vector<Spot> spots = spots_of(v, tree);
    for (const FieldMistake& mistake : mistakes) plant_in_fields(v, spots, mistake, random, score);
    plant_around_body(v, random, score);
    planted_apis.insert(v.message->api_key);
  }
  score.check(14);
  EXPECT_EQ(planted_apis.size(), apis().size());
}

TEST(PlantedMistakes, NoValidMessageHasOneEvenIfItIsCut) {
  std::mt19937 random(56);  // NOLINT(cert-*): the test must be repeatable.
  ASSERT_GT(golden_messages().size(), 5000U);
  for (const Vector& v : golden_messages()) {
    const std::string bytes = message_bytes(v, v.body);
    ASSERT_EQ(diagnosis_of(v, bytes).text(), ".") << v.message->name << " v" << v.version;
    if (bytes.size() > 2000 || random() % 4 != 0) continue;
    const std::string start = bytes.substr(0, 4 + random() % (bytes.size() - 4));
    for (const auto extent : {diagnose::Extent::cut, diagnose::Extent::start})
      EXPECT_EQ(diagnosis_of(v, start, extent).text(), ".") << v.message->name << " v" << v.version;
  }
}

}  // namespace
}  // namespace kparse::planting
