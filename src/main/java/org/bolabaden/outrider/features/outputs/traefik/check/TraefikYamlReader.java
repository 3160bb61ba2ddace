package org.bolabaden.outrider.features.outputs.traefik.check;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.bolabaden.outrider.core.config.yaml.BoundedYamlParser;
import org.bolabaden.outrider.core.config.yaml.ParserMessageRedactor;
import org.bolabaden.outrider.features.outputs.traefik.check.YamlValue.Entry;
import org.bolabaden.outrider.features.outputs.traefik.check.YamlValue.Items;
import org.bolabaden.outrider.features.outputs.traefik.check.YamlValue.Nothing;
import org.bolabaden.outrider.features.outputs.traefik.check.YamlValue.Scalar;
import org.bolabaden.outrider.features.outputs.traefik.check.YamlValue.Table;
import org.snakeyaml.engine.v2.exceptions.Mark;
import org.snakeyaml.engine.v2.exceptions.MarkedYamlEngineException;
import org.snakeyaml.engine.v2.exceptions.YamlEngineException;
import org.snakeyaml.engine.v2.nodes.Tag;
import org.snakeyaml.engine.v2.schema.CoreSchema;

/** Reads a file as Traefik's own YAML reader does, and says where Traefik would refuse it. */
record TraefikYamlReader(ConfigFileErrors errors) implements BoundedYamlParser.Builder<YamlValue> {
    // A service takes some 100 YAML values, so this limit has room for the largest registry.
    private static final int MAX_VALUES = 1_000_000;

    /**
     * Returns the file's top-level mapping, which has no entries for a blank file. If the file cannot be read, adds the
     * reason to the errors and returns empty.
     */
    static Optional<Table> read(String text, ConfigFileErrors errors) {
        try {
            YamlValue root = new BoundedYamlParser<>(text, new CoreSchema(), MAX_VALUES, new TraefikYamlReader(errors))
                    .document()
                    .orElse(new Nothing(1));
            if (root instanceof Items || root instanceof Scalar) {
                errors.add(root.line(), "is " + root.shown() + ", expected a mapping with http, tcp, udp or tls");
                return Optional.empty();
            }
            return Optional.of(root instanceof Table table ? table : new Table(1, Map.of()));
        } catch (BoundedYamlParser.RefusedException refused) {
            errors.add(line(refused), refused.getProblem());
        } catch (MarkedYamlEngineException malformed) {
            errors.add(line(malformed), "not valid YAML: " + ParserMessageRedactor.of(malformed.getProblem()));
        } catch (YamlEngineException malformed) {
            errors.add(1, "not valid YAML: " + ParserMessageRedactor.of(String.valueOf(malformed.getMessage())));
        }
        return Optional.empty();
    }

    private static int line(MarkedYamlEngineException error) {
        return 1
                + error.getProblemMark()
                        .or(error::getContextMark)
                        .map(Mark::getLine)
                        .orElse(0);
    }

    @Override
    public YamlValue scalar(Mark at, String text, Tag tag) {
        return tag.equals(Tag.NULL) ? new Nothing(at.getLine() + 1) : new Scalar(at.getLine() + 1, text);
    }

    @Override
    public YamlValue sequence(Mark at, List<YamlValue> items, Tag tag) {
        return new Items(at.getLine() + 1, items);
    }

    @Override
    public YamlValue mapping(Mark at, List<BoundedYamlParser.Pair<YamlValue>> pairs, List<YamlValue> merged, Tag tag) {
        Map<String, Entry> entries = LinkedHashMap.newLinkedHashMap(pairs.size());
        for (BoundedYamlParser.Pair<YamlValue> pair : pairs) {
            if (!(pair.key() instanceof Scalar key)) {
                errors.add(pair.key().line(), "a key is not text, expected a name");
            } else if (!pair.named()) {
                errors.add(key.line(), "the key " + key.shown() + " is not text: put it in quotes");
            } else if (entries.putIfAbsent(key.text(), new Entry(key.line(), pair.value())) != null) {
                errors.add(key.line(), "duplicate key " + key.shown());
            }
        }
        merged.forEach(value -> merge(value, entries));
        return new Table(at.getLine() + 1, entries);
    }

    /** A mapping's own keys win over the keys that it merges with {@code <<}. */
    private void merge(YamlValue value, Map<String, Entry> into) {
        switch (value) {
            case Table table -> table.entries().forEach(into::putIfAbsent);
            case Items items -> items.values().forEach(item -> merge(item, into));
            case Scalar scalar -> errors.add(scalar.line(), "'<<' merges a mapping, not " + scalar.shown());
            case Nothing nothing -> errors.add(nothing.line(), "'<<' has no value, expected a mapping to merge");
        }
    }
}
