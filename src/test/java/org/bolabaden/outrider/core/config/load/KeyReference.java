package org.bolabaden.outrider.core.config.load;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bolabaden.outrider.core.config.load.checks.CheckKind;
import org.bolabaden.outrider.core.config.load.checks.CheckKinds;

/**
 * The keys of a file for docs/reference/configuration.md, made of its schema and indented as in the file. Nothing is
 * told twice: a mapping that may stand in several places has a section of its own, and keys that neighbours share are
 * listed once.
 */
final class KeyReference {
    /** The headings of the mappings that may stand in several places, by the key that they stand under. */
    private static final Map<String, String> HEADINGS = Map.of(
            "actions",
            "Allowed actions",
            "check",
            "Checks",
            "maintenance",
            "Maintenance windows",
            "backends",
            "Backends",
            "tls",
            "TLS of a check");

    /** The parts of a check have the keys of the check. */
    private static final Set<String> PARTS = Set.of("all", "any");

    private static final int WORTH_A_SECTION = 3;

    private final StringBuilder page = new StringBuilder();
    private final Map<JsonNode, Integer> places = new HashMap<>();
    private final Map<JsonNode, String> headings = new HashMap<>();
    private final Deque<Runnable> sectionsToCome = new ArrayDeque<>();

    /**
     * An entry of the reference.
     *
     * @param title the key in backticks, or whose keys those below are
     * @param facts its type and default; empty where they go without saying
     */
    private record Entry(String title, String facts, String meaning, List<Entry> below) {
        Entry without(Set<Entry> shared) {
            return new Entry(
                    title,
                    facts,
                    meaning,
                    below.stream().filter(key -> !shared.contains(key)).toList());
        }
    }

    private KeyReference() {}

    static String of(String file, JsonNode schema) {
        KeyReference reference = new KeyReference();
        reference.countPlaces(schema);
        reference.file(file, reference.entries(schema));
        while (!reference.sectionsToCome.isEmpty()) {
            reference.sectionsToCome.remove().run();
        }
        return reference.page.toString();
    }

    private void countPlaces(JsonNode schema) {
        if (schema.has("properties") && places.merge(schema.path("properties"), 1, Integer::sum) > 1) {
            return;
        }
        schema.path("properties").properties().stream()
                .filter(property -> !PARTS.contains(property.getKey()))
                .forEach(property -> countPlaces(property.getValue()));
        forms(schema).forEach(this::countPlaces);
    }

    /** What a value may be: one of several forms, a list of items, or names with entries. */
    private static Stream<JsonNode> forms(JsonNode schema) {
        List<JsonNode> forms = new ArrayList<>();
        schema.path("anyOf").forEach(forms::add);
        schema.path("items").path("anyOf").forEach(forms::add);
        forms.add(schema.path("items"));
        forms.add(schema.path("additionalProperties"));
        return forms.stream().filter(JsonNode::isObject);
    }

    private boolean hasOwnSection(JsonNode schema) {
        return schema.path("properties").size() >= WORTH_A_SECTION
                && places.getOrDefault(schema.path("properties"), 0) > 1;
    }

    /** The plain keys first, then a section for each that has keys of its own. */
    private void file(String name, List<Entry> entries) {
        section(
                "## " + name,
                "",
                entries.stream().filter(key -> key.below().isEmpty()).toList());
        for (Entry key : entries) {
            if (!key.below().isEmpty()) {
                String type = key.facts().isEmpty() ? "" : " Type: " + key.facts() + ".";
                section("### " + key.title(), key.meaning() + type, key.below());
            }
        }
    }

    private void section(String heading, String meaning, List<Entry> entries) {
        page.append("\n" + heading + "\n\n" + (meaning.isEmpty() ? "" : meaning + "\n\n"));
        list("", entries);
    }

    private void list(String indent, List<Entry> entries) {
        for (Entry key : entries) {
            String facts = key.facts().isEmpty() ? "" : " (" + key.facts() + ")";
            page.append((indent + "- " + key.title() + facts + ": " + key.meaning()).stripTrailing() + "\n");
            list(indent + "  ", key.below());
        }
    }

    private List<Entry> entries(JsonNode mapping) {
        List<String> required = words(mapping.path("required"));
        return withSharedKeysOnce(mapping.path("properties").properties().stream()
                .map(key -> entry(key.getKey(), key.getValue(), required.contains(key.getKey())))
                .toList());
    }

    private Entry entry(String name, JsonNode value, boolean required) {
        String facts = facts(type(name, value), value.path("default").asText(), required);
        List<Entry> below = PARTS.contains(name) ? List.of() : below(value);
        boolean named = value.path("additionalProperties").isObject() && !below.isEmpty();
        return new Entry(
                "`" + name + (named ? ".NAME`" : "`"),
                below.isEmpty() ? facts : facts.replaceFirst("^mapping(; |$)", ""),
                value.path("description").asText(),
                below);
    }

    private List<Entry> below(JsonNode value) {
        return Stream.concat(Stream.of(value), forms(value))
                .filter(form -> !hasOwnSection(form))
                .flatMap(form -> entries(form).stream())
                .distinct()
                .toList();
    }

    private static String facts(String type, String standard, boolean required) {
        String byDefault = standard.isEmpty() ? "" : "`" + standard + "`";
        return Stream.of(type.equals("text") ? "" : type, required ? "required" : byDefault)
                .filter(fact -> !fact.isEmpty())
                .collect(Collectors.joining("; "));
    }

    /** Takes the keys that several neighbours have out of them, and lists them behind the last one that has them. */
    private static List<Entry> withSharedKeysOnce(List<Entry> neighbours) {
        Map<Entry, List<String>> owners = new LinkedHashMap<>();
        neighbours.forEach(owner -> owner.below()
                .forEach(key ->
                        owners.computeIfAbsent(key, first -> new ArrayList<>()).add(owner.title())));
        owners.values().removeIf(titles -> titles.size() == 1);
        Map<List<String>, List<Entry>> shared = owners.keySet().stream()
                .collect(Collectors.groupingBy(owners::get, LinkedHashMap::new, Collectors.toList()));
        List<Entry> entries = new ArrayList<>();
        for (Entry neighbour : neighbours) {
            entries.add(neighbour.without(owners.keySet()));
            shared.forEach((titles, keys) -> {
                if (titles.getLast().equals(neighbour.title())) {
                    entries.add(new Entry("In each of " + String.join(", ", titles), "", "", keys));
                }
            });
        }
        return entries;
    }

    /** Says which kinds of check have the key, if not all have it. */
    private static Entry withKinds(Entry key) {
        String having = CheckKinds.ALL.stream()
                .filter(kind -> kind.keys().stream().anyMatch(own -> key.title().equals("`" + own.name() + "`")))
                .map(CheckKind::word)
                .collect(Collectors.joining(", "));
        return having.isEmpty()
                ? key
                : new Entry(key.title() + " for " + having, key.facts(), key.meaning(), key.below());
    }

    private static List<String> words(JsonNode list) {
        List<String> words = new ArrayList<>();
        list.forEach(word -> words.add(word.asText()));
        return words;
    }

    private String type(String name, JsonNode schema) {
        if (hasOwnSection(schema)) {
            return link(name, schema);
        }
        if (schema.has("anyOf")) {
            return forms(schema).map(form -> type(name, form)).distinct().collect(Collectors.joining(" or "));
        }
        if (schema.has("enum")) {
            List<String> words = words(schema.path("enum"));
            if (words.contains("off")) {
                words.removeAll(List.of("true", "false"));
            }
            return String.join(", ", words);
        }
        if (schema.path("pattern").asText().contains("ms)?$")) {
            return "duration";
        }
        return switch (schema.path("type").asText()) {
            case "object" -> "mapping";
            case "array" ->
                forms(schema)
                        .filter(this::hasOwnSection)
                        .map(item -> "list of " + link(name, item))
                        .findFirst()
                        .orElse("list");
            case "string" -> "text";
            case "" -> "text, number or list";
            default -> schema.path("type").asText();
        };
    }

    private String link(String name, JsonNode schema) {
        String heading = headings.computeIfAbsent(schema.path("properties"), first -> {
            String known = first.has("verify")
                    ? "TLS to backends"
                    : Objects.requireNonNull(HEADINGS.get(name), () -> "HEADINGS lacks " + name);
            sectionsToCome.add(() -> section(
                    "### " + known,
                    "",
                    entries(schema).stream()
                            .map(key -> name.equals("check") ? withKinds(key) : key)
                            .toList()));
            return known;
        });
        return "[%s](#%s)".formatted(heading, heading.toLowerCase(Locale.ROOT).replace(' ', '-'));
    }
}
