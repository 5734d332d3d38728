// SPDX-License-Identifier: MIT
#include "options/habits.h"

#include <algorithm>
#include <utility>

#include "base/support/format.h"
#include "built_with.h"
#include "process/words.h"

namespace kparse::cli {
namespace {

/// It applies to a command that has all the options in both texts.
struct HabitHint {
  std::string_view text = {};
  std::string_view needs = {};
};

struct OptionHabit {
  std::string_view words;
  HabitHint hint;
  HabitHint otherwise = {};
};

constexpr OptionHabit option_habits[] = {
    {"-t --topics --include --whitelist --topic-list", {"use --topic"}},
    {"-G -g --groups --group-id --consumer-group", {"use --group"}},
    {"--client-id --clientid", {"use --client"}},
    {"--api-key --request --type", {"use --api"}},
    {"-T --output-format --formatter", {"use --format"}},
    {"--since --start --after --begin --start-time --from-time --to-datetime", {"use --from"}},
    {"--until --end --before --stop --end-time", {"use --to"}},
    {"--last --tail", {"use --from with a time before the end, such as -5m"}},
    {"--from-beginning --earliest -e --exit", {"leave it out: a capture is read from its start to its end", "--from"}},
    {"-c --limit --count --max-messages --max-count --num", {"use --count", "--from"}, {"use --limit"}},
    {"-r --read --read-file --file --input --pcap", {"give the capture as an argument, without an option", "--from"}},
    {"-b --bootstrap-server --bootstrap-servers --bootstrap --broker-list --brokers --broker --server --zookeeper",
     {"give the brokers as the first argument", "--map"},
     {"this command reads captures, and connects to no broker. To select a broker's traffic, use --host"}},
    {"--ip --addr --address --src --dst --net", {"use --host"}},
    {"--stream --connection --conn", {"use --conversation"}},
    {"--frame --frame-number", {"use --packet"}},
    {"-Y -R --display-filter --read-filter",
     {"display filters work only in Wireshark. Use --api, --topic, --client or --host, or --filter for tcpdump's "
      "syntax"}},
    {"-f --bpf --capture-filter", {"for a capture filter, use --filter"}},
    {"-d --decode-as", {"Kafka is detected on any port. To force it, use --port with --port-only"}},
    {"-n -N", {"leave it out: addresses are never resolved", "--host"}},
    {"-s --value-deserializer --key-deserializer",
     {"to decode values, use --decode-values. Packets are always captured whole"}},
    {"-s --snaplen --snapshot-length", {"leave it out: packets are always captured whole", "--interface"}},
    {"--schema-registry --schema-registry-url", {"use --registry"}},
    {"-a --autostop --timeout --timeout-ms", {"to end a live capture, use --duration"}},
    {"-W --ring-buffer", {"use --ring"}},
    {"-B --buffer-size", {"use --buffer"}},
    {"-Z", {"to drop privileges, use --user"}},
    {"-w", {"use --output"}},
    {"--follow --live", {"for live traffic, use --interface"}},
    {"--sslkeylog --sslkeylogfile --keylog-file --tls --ssl", {"to decrypt TLS, use --keylog"}},
    {"-X -F --command-config --consumer.config --producer.config",
     {"for the settings of the connection, use --properties"}},
    {"-X --isolation-level --read-committed",
     {"for what a read_committed consumer gets, use --fate delivered, or --without-aborted"}},
    {"--table", {"use --by"}},
    {"-x -X --hex --hexdump", {"use --annotate"}, {"for keys and values in hex, use --bytes hex"}},
    {"-K -D --property --formatter-property --fields", {"to choose what is printed, use --template"}},
    {"-k", {"use --key", "--offset"}},
    {"-H --headers", {"to select by a header, use --header", "--offset"}},
    {"--grep --search --match", {"use --value, --key or --header"}},
    {"--partitions", {"use --partition"}},
    {"--slow --latency", {"use --slower-than"}},
    {"-V -O",
     {"leave it out: every field is shown", "--records --packet"},
     {"kparse dump shows every field", "--from"}},
    {"-C --consume", {"leave it out", "--template"}, {"kparse records lists the records of a capture", "--from"}},
    {"--describe --members --offsets --state --list --all-groups --all-topics",
     {"leave it out, or use --all for more detail", "--from"}},
    {"-L -z",
     {"leave it out: the report has brokers, topics and statistics", "--details"},
     {"kparse report shows brokers, topics and statistics", "--from"}},
    {"--sort --sort-by --order-by",
     {"use --sort"},
     {"messages are in capture order. To find slow ones, use --slower-than"}},
    {"--no-color --no-colour", {"use --color never"}},
};

constexpr std::pair<std::string_view, std::string_view> command_habits[] = {
    {"lag consumers consumer-groups offsets members rebalances", "groups"},
    {"errors", "frames --errors"},
    {"slow", "frames --slower-than 1s"},
    {"consume consumer console-consumer cat tail grep search find dump-log", "records"},
    {"list ls messages requests packets connections", "frames"},
    {"stats statistics summary info analyze analyse topics brokers clients metadata describe latency incidents",
     "report"},
    {"show print read inspect", "dump"},
    {"transactions", "txns"},
    {"check validate verify", "lint"},
    {"compare", "diff"},
    {"watch monitor live capture sniff", built_with::lacks("live-capture") ? "top" : "top -i any"},
    {"filter redact anonymize anonymise", "extract"},
    {"parse hex", "decode"},
    {"snappy", "xerial"},
    {"version", "--version"},
};

bool lists_word(std::string_view words, std::string_view word, char separator = ' ') {
  return contains(format_text("{0}{1}{0}", separator, words), format_text("{0}{1}{0}", separator, word));
}

bool has_all_options(std::string_view text, const std::vector<OptionName>& options) {
  while (contains(text, "--")) {
    text.remove_prefix(text.find("--"));
    const std::string_view name = take_while(text, [](char c) { return c == '-' || is_letter(c); });
    if (std::ranges::count(options, name, &OptionName::name) == 0) return false;
  }
  return true;
}

/// A short word with another letter, or any word with another first letter, is usually a word of its own.
bool is_typing_error(std::string_view typed, std::string_view name) {
  if (equal_ignoring_case(typed, name)) return true;
  const auto same = static_cast<std::size_t>(std::ranges::mismatch(typed, name).in1 - typed.begin());
  const auto after = [same](std::string_view word, std::size_t n) {
    return word.substr(std::min(same + n, word.size()));
  };
  if (typed.size() == name.size() && after(typed, 2) == after(name, 2) && std::ranges::is_permutation(typed, name))
    return true;
  if (same == 0 || typed.size() < 3) return false;
  // A word is missing in the middle, as in --fail-incident.
  if (typed[same - 1] == '-' && typed.size() > same && name.ends_with(typed.substr(same - 1))) return true;
  if (after(typed, 1) == after(name, 0) || after(typed, 0) == after(name, 1)) return true;
  return typed.size() > 4 && after(typed, 1) == after(name, 1);
}

std::string hint_for_format(std::string_view typed, const std::vector<OptionName>& options) {
  const auto format = std::ranges::find(options, "--format", &OptionName::name);
  if (format == options.end()) return "";
  const bool json = lists_word("-J -j --json --jsonl --ndjson", typed);
  const std::string_view names[] = {typed == "--jsonl" ? "ndjson" : typed.substr(2), json ? "json" : "",
                                    json ? "ndjson" : ""};
  for (const std::string_view name : names)
    if (!name.empty() && lists_word(format->values, name, '|')) return format_text("; use --format {}", name);
  if (!json && !lists_word("--csv --tsv --html --xml --yaml", typed)) return "";
  return format_text("; this command has --format {}", format->values);
}

}  // namespace

std::string hint_for_option(std::string_view typed, const std::vector<OptionName>& options) {
  if (!typed.starts_with("--")) {
    const std::string doubled = format_text("-{}", typed.substr(0, typed.find('=')));
    if (std::ranges::count(options, doubled, &OptionName::name) > 0) return format_text("; did you mean {}?", doubled);
    if (lists_word("-tt -ttt -tttt", typed)) return "";  // tcpdump's forms of times, and no topic.
    typed = typed.substr(0, 2);
  }
  if (std::string hint = hint_for_format(typed, options); !hint.empty()) return hint;
  bool is_habit = false;
  for (const OptionHabit& habit : option_habits) {
    if (!lists_word(habit.words, typed)) continue;
    is_habit = true;
    for (const HabitHint& hint : {habit.hint, habit.otherwise})
      if (!hint.text.empty() && has_all_options(hint.text, options) && has_all_options(hint.needs, options))
        return format_text("; {}", hint.text);
  }
  if (is_habit || typed.size() == 2) return "";
  const auto meant = std::ranges::find_if(options, [typed](const OptionName& option) {
    return option.name.starts_with("--") && is_typing_error(typed.substr(2), option.name.substr(2));
  });
  return meant == options.end() ? "" : format_text("; did you mean {}?", meant->name);
}

std::string nearest(std::string_view typed, const std::vector<std::string>& names) {
  const auto folded = [](std::string_view word) {
    std::string result;
    for (const char c : word) result += c == '_' ? '-' : to_lower(c);
    return result;
  };
  auto meant = std::ranges::find(names, folded(typed), folded);
  if (meant == names.end())
    meant = std::ranges::find_if(names, [&](const auto& name) { return is_typing_error(folded(typed), folded(name)); });
  return meant == names.end() ? "" : *meant;
}

std::string hint_for_command(std::string_view typed, const std::vector<std::string>& commands) {
  for (const auto& [words, command] : command_habits)
    if (lists_word(words, typed)) return format_text("; use kparse {}", command);
  const std::string meant = nearest(typed, commands);
  return meant.empty() ? "" : format_text("; did you mean '{}'?", meant);
}

}  // namespace kparse::cli
