package org.bolabaden.outrider.config.registry.yaml;

import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.bolabaden.outrider.config.registry.yaml.Yaml.Scalar;
import org.bolabaden.outrider.support.observe.ConfigExcerptRedactor;
import org.bolabaden.outrider.support.observe.PrintableText;
import org.snakeyaml.engine.v2.exceptions.Mark;
import org.snakeyaml.engine.v2.nodes.Tag;

/** Builds the nodes of a {@link Yaml} tree, and refuses YAML features that Outrider's files may not use. */
record YamlTreeBuilder(Path file, ErrorCollector mistakes) implements BoundedYamlParser.Builder<Yaml> {
    private static final Map<Tag, Scalar.Type> TYPES = Map.of(
            Tag.STR, Scalar.Type.TEXT,
            Tag.INT, Scalar.Type.WHOLE_NUMBER,
            Tag.FLOAT, Scalar.Type.NUMBER,
            Tag.BOOL, Scalar.Type.TRUTH,
            Tag.NULL, Scalar.Type.NOTHING,
            Tag.ENV_TAG, Scalar.Type.VARIABLE);
    private static final Pattern OWN_TAG = Pattern.compile("tag:yaml\\.org,2002:([a-z]{1,9})");

    @Override
    public Yaml scalar(Mark at, String text, Tag tag) {
        SourcePosition place = place(at);
        Scalar.Type type = TYPES.get(tag);
        if (type == null) {
            return refused(tag, place);
        }
        for (int i = 0; i < text.length(); i = text.offsetByCodePoints(i, 1)) {
            int c = text.codePointAt(i);
            if (PrintableText.isHidden(c)) {
                mistakes.add(
                        place,
                        "the value has the invisible character U+%04X, expected visible text on one line".formatted(c));
                return new Yaml.Refused(place);
            }
        }
        return new Scalar(place, text, type);
    }

    @Override
    public Yaml sequence(Mark at, List<Yaml> items, Tag tag) {
        return tag.equals(Tag.SEQ) ? new Yaml.Sequence(place(at), items) : refused(tag, place(at));
    }

    @Override
    public Yaml mapping(Mark at, List<BoundedYamlParser.Pair<Yaml>> pairs, List<Yaml> merged, Tag tag) {
        if (!tag.equals(Tag.MAP)) {
            return refused(tag, place(at));
        }
        Map<String, Yaml.Entry> entries = new LinkedHashMap<>();
        for (BoundedYamlParser.Pair<Yaml> pair : pairs) {
            switch (pair.key()) {
                case Scalar key when key.type() == Scalar.Type.TEXT -> add(new Yaml.Entry(key, pair.value()), entries);
                case Scalar other ->
                    mistakes.add(
                            other.place(),
                            "the key"
                                    + (ConfigExcerptRedactor.isAmount(other.text())
                                            ? " " + PrintableText.text(other.text())
                                            : "")
                                    + " is not text, expected a name (in quotes)");
                case Yaml.Refused told -> {}
                default -> mistakes.add(pair.key().place(), "the key is not text, expected a name");
            }
        }
        merged.forEach(value -> merge(value, entries));
        return new Yaml.Mapping(place(at), List.copyOf(entries.values()));
    }

    private void add(Yaml.Entry entry, Map<String, Yaml.Entry> entries) {
        String name = entry.key().text();
        Yaml.Entry first = entries.putIfAbsent(name, entry);
        if (first != null) {
            mistakes.add(
                    entry.key().place(),
                    "duplicate key" + (ConfigExcerptRedactor.isName(name) ? " '" + name + "'" : "") + ", already at "
                            + first.key().place());
        }
    }

    private Yaml refused(Tag tag, SourcePosition place) {
        // Only YAML's own tags are quoted. Any other word that begins with an exclamation mark might be a secret.
        Matcher own = OWN_TAG.matcher(tag.getValue());
        mistakes.add(
                place,
                (own.matches() ? "the tag !!" + own.group(1) : YamlReader.FOREIGN_TAG)
                        + " is not supported, expected a plain value");
        return new Yaml.Refused(place);
    }

    /**
     * Merges the keys that are not present yet, as Compose does: the mapping's own keys win, then the merged mappings
     * in their order.
     */
    private void merge(Yaml value, Map<String, Yaml.Entry> entries) {
        switch (value) {
            case Yaml.Mapping mapping ->
                mapping.entries()
                        .forEach(entry -> entries.putIfAbsent(entry.key().text(), entry));
            case Yaml.Sequence several
            when several.items().stream().noneMatch(Yaml.Sequence.class::isInstance) ->
                several.items().forEach(one -> merge(one, entries));
            case Yaml.Refused told -> {}
            default ->
                mistakes.add(
                        value.place(), "'<<' merges " + value.shown() + ", expected a mapping or a list of mappings");
        }
    }

    private SourcePosition place(Mark at) {
        return new SourcePosition(file, at.getLine() + 1, at.getColumn() + 1);
    }
}
