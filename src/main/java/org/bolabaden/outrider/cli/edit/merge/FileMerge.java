package org.bolabaden.outrider.cli.edit.merge;

import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Merges two nodes' edits of a configuration file. A missing file is a version too. */
public record FileMerge(Optional<String> theirs, Optional<String> base, Optional<String> ours) {
    private static final Pattern BETWEEN_KEYS = Pattern.compile("#|---|\\s*\\z");
    private static final Pattern TOP_KEY = Pattern.compile("[^ \t}\\]-]");

    /** A top-level key of a YAML file with its value, or the comments above it. */
    private record Section(String key, boolean isAbove) {}

    /** Returns the merged text, which is empty for a deleted file. Returns nothing if the edits conflict. */
    public Optional<String> of(String file) {
        boolean isYaml = (file.endsWith(".yaml") || file.endsWith(".yml"))
                && Stream.of(theirs, base, ours)
                        .allMatch(version ->
                                version.filter(text -> !text.contains("{{")).isPresent());
        return isYaml ? oneSided().or(this::byKeys) : byLines();
    }

    private Optional<String> oneSided() {
        if (base.equals(ours)) {
            return Optional.of(theirs.orElse(""));
        }
        return theirs.equals(base) || theirs.equals(ours) ? Optional.of(ours.orElse("")) : Optional.empty();
    }

    private Optional<String> byLines() {
        return oneSided()
                .or(() -> theirs.isPresent() && base.isPresent() && ours.isPresent()
                        ? new LineMerge(theirs.get(), base.get(), ours.get()).text()
                        : Optional.empty());
    }

    /** Two owners append their keys in any order. Comments between the keys never conflict. */
    private Optional<String> byKeys() {
        Map<Section, String> their = sections(theirs.orElseThrow());
        Map<Section, String> former = sections(base.orElseThrow());
        Map<Section, String> our = sections(ours.orElseThrow());
        Set<Section> all = new LinkedHashSet<>(our.keySet());
        all.addAll(their.keySet());
        StringBuilder merged = new StringBuilder();
        for (Section section : all) {
            Optional<String> text = between(section, their, former, our).byLines();
            if (text.isEmpty() && !section.isAbove) {
                return Optional.empty();
            }
            merged.append(text.orElse(their.getOrDefault(section, "")));
        }
        return Optional.of(merged.toString());
    }

    static <K> FileMerge between(K key, Map<K, String> theirs, Map<K, String> base, Map<K, String> ours) {
        return new FileMerge(
                Optional.ofNullable(theirs.get(key)),
                Optional.ofNullable(base.get(key)),
                Optional.ofNullable(ours.get(key)));
    }

    /** Goes by the lines and not by a parser, because an edit with a syntax error must be undone too. */
    private static Map<Section, String> sections(String text) {
        Map<Section, StringBuilder> sections = new LinkedHashMap<>();
        StringBuilder held = new StringBuilder();
        StringBuilder value = new StringBuilder();
        for (String line : ByteText.lines(text)) {
            if (BETWEEN_KEYS.matcher(line).lookingAt()) {
                held.append(line).append('\n');
                continue;
            }
            if (sections.isEmpty() || TOP_KEY.matcher(line).lookingAt()) {
                String key = line.split(":", 2)[0].replaceAll("[^\\w-]", "");
                sections.merge(new Section(key, true), held, StringBuilder::append);
                value = sections.computeIfAbsent(new Section(key, false), _ -> new StringBuilder());
            } else {
                value.append(held);
            }
            value.append(line).append('\n');
            held = new StringBuilder();
        }
        Map<Section, String> texts = new LinkedHashMap<>();
        sections.forEach((section, lines) -> texts.put(section, lines.toString()));
        if (!held.isEmpty()) {
            texts.put(new Section("end of file", true), held.toString());
        }
        return texts;
    }
}
