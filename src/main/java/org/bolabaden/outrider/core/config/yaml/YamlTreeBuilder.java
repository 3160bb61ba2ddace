package org.bolabaden.outrider.core.config.yaml;

import java.nio.file.Path;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.bolabaden.outrider.core.config.yaml.YamlNode.Scalar;
import org.bolabaden.outrider.support.observe.ConfigExcerptRedactor;
import org.bolabaden.outrider.support.observe.PrintableText;
import org.snakeyaml.engine.v2.exceptions.Mark;
import org.snakeyaml.engine.v2.nodes.Tag;

/** Builds the nodes of a {@link YamlNode} tree, and refuses YAML features that Outrider's files may not use. */
final class YamlTreeBuilder implements BoundedYamlParser.Builder<YamlNode> {
    private static final Map<Tag, Scalar.Type> TYPES = Map.of(
            Tag.STR, Scalar.Type.TEXT,
            Tag.INT, Scalar.Type.WHOLE_NUMBER,
            Tag.FLOAT, Scalar.Type.NUMBER,
            Tag.BOOL, Scalar.Type.TRUTH,
            Tag.NULL, Scalar.Type.NOTHING,
            Tag.ENV_TAG, Scalar.Type.VARIABLE);
    private static final Pattern OWN_TAG = Pattern.compile("tag:yaml\\.org,2002:([a-z]{1,9})");

    private final Path file;
    private final IdentityHashMap<YamlNode, ErrorCollector> wrong = new IdentityHashMap<>();

    YamlTreeBuilder(Path file) {
        this.file = file;
    }

    /** Reports the errors of the document. What stands below a top-level {@code x-} key counts only where an alias uses it. */
    void report(YamlNode root, ErrorCollector errors) {
        report(root, key -> !key.startsWith("x-"), errors);
    }

    private void report(YamlNode node, Predicate<String> counts, ErrorCollector errors) {
        Optional.ofNullable(wrong.get(node)).ifPresent(errors::addAll);
        if (node instanceof YamlNode.Sequence list) {
            list.items().forEach(item -> report(item, _ -> true, errors));
        } else if (node instanceof YamlNode.Mapping mapping) {
            mapping.entries().stream()
                    .filter(entry -> counts.test(entry.key().text()))
                    .forEach(entry -> report(entry.value(), _ -> true, errors));
        }
    }

    private YamlNode refused(SourcePosition position, String why) {
        YamlNode refused = new YamlNode.Refused(position);
        wrong.computeIfAbsent(refused, _ -> new ErrorCollector()).add(position, why);
        return refused;
    }

    /** The line break with which {@code >} and {@code |} end a text is no part of it. */
    @Override
    public YamlNode scalar(Mark at, String written, Tag tag) {
        SourcePosition position = place(at);
        Scalar.Type type = TYPES.get(tag);
        if (type == null) {
            return refused(tag, position);
        }
        String text = written.endsWith("\n") ? written.stripTrailing() : written;
        boolean lines = text.indexOf('\n') >= 0;
        OptionalInt hidden = text.codePoints()
                .filter(c -> PrintableText.isHidden(c) && !(lines && (c == '\n' || c == '\t')))
                .findFirst();
        return hidden.isPresent()
                ? refused(
                        position,
                        "the value has the invisible character U+%04X, expected visible text on one line"
                                .formatted(hidden.getAsInt()))
                : new Scalar(position, text, lines ? Scalar.Type.LINES : type);
    }

    @Override
    public YamlNode sequence(Mark at, List<YamlNode> items, Tag tag) {
        return tag.equals(Tag.SEQ) ? new YamlNode.Sequence(place(at), items) : refused(tag, place(at));
    }

    @Override
    public YamlNode mapping(Mark at, List<BoundedYamlParser.Pair<YamlNode>> pairs, List<YamlNode> merged, Tag tag) {
        if (!tag.equals(Tag.MAP)) {
            return refused(tag, place(at));
        }
        Map<String, YamlNode.Entry> entries = new LinkedHashMap<>();
        ErrorCollector errors = new ErrorCollector();
        for (BoundedYamlParser.Pair<YamlNode> pair : pairs) {
            switch (pair.key()) {
                case Scalar key
                when key.type() == Scalar.Type.TEXT -> add(new YamlNode.Entry(key, pair.value()), entries, errors);
                case Scalar other ->
                    errors.add(
                            other.position(),
                            "the key"
                                    + (ConfigExcerptRedactor.isAmount(other.text())
                                            ? " " + PrintableText.text(other.text())
                                            : "")
                                    + " is not text, expected a name (in quotes)");
                case YamlNode.Refused refused -> report(refused, errors);
                default -> errors.add(pair.key().position(), "the key is not text, expected a name");
            }
        }
        merged.forEach(value -> merge(value, entries, errors));
        YamlNode mapping = new YamlNode.Mapping(place(at), List.copyOf(entries.values()));
        if (!errors.none()) {
            wrong.put(mapping, errors);
        }
        return mapping;
    }

    private void add(YamlNode.Entry entry, Map<String, YamlNode.Entry> entries, ErrorCollector errors) {
        String name = entry.key().text();
        YamlNode.Entry first = entries.putIfAbsent(name, entry);
        if (first != null) {
            errors.add(
                    entry.key().position(),
                    "duplicate key" + (ConfigExcerptRedactor.isName(name) ? " '" + name + "'" : "") + ", already at "
                            + first.key().position());
        }
    }

    private YamlNode refused(Tag tag, SourcePosition position) {
        // Only YAML's own tags are quoted. Any other word that begins with an exclamation mark might be a secret.
        Matcher own = OWN_TAG.matcher(tag.getValue());
        return refused(
                position,
                (own.matches() ? "the tag !!" + own.group(1) : YamlReader.FOREIGN_TAG)
                        + " is not supported, expected a plain value");
    }

    /**
     * Merges the keys that are not present yet, as Compose does: the mapping's own keys win, then the merged mappings
     * in their order.
     */
    private void merge(YamlNode value, Map<String, YamlNode.Entry> entries, ErrorCollector errors) {
        Optional.ofNullable(wrong.get(value)).ifPresent(errors::addAll);
        switch (value) {
            case YamlNode.Mapping mapping ->
                mapping.entries()
                        .forEach(entry -> entries.putIfAbsent(entry.key().text(), entry));
            case YamlNode.Sequence several
            when several.items().stream().noneMatch(YamlNode.Sequence.class::isInstance) ->
                several.items().forEach(one -> merge(one, entries, errors));
            case YamlNode.Refused refused -> report(refused, errors);
            default ->
                errors.add(
                        value.position(),
                        "'<<' merges " + value.shown() + ", expected a mapping or a list of mappings");
        }
    }

    private SourcePosition place(Mark at) {
        return new SourcePosition(file, at.getLine() + 1, at.getColumn() + 1);
    }
}
