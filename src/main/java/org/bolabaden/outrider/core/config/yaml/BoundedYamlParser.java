package org.bolabaden.outrider.core.config.yaml;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.snakeyaml.engine.v2.api.LoadSettings;
import org.snakeyaml.engine.v2.common.Anchor;
import org.snakeyaml.engine.v2.common.ScalarStyle;
import org.snakeyaml.engine.v2.events.AliasEvent;
import org.snakeyaml.engine.v2.events.CollectionStartEvent;
import org.snakeyaml.engine.v2.events.Event;
import org.snakeyaml.engine.v2.events.MappingStartEvent;
import org.snakeyaml.engine.v2.events.NodeEvent;
import org.snakeyaml.engine.v2.events.ScalarEvent;
import org.snakeyaml.engine.v2.events.SequenceStartEvent;
import org.snakeyaml.engine.v2.exceptions.ComposerException;
import org.snakeyaml.engine.v2.exceptions.Mark;
import org.snakeyaml.engine.v2.nodes.Tag;
import org.snakeyaml.engine.v2.parser.Parser;
import org.snakeyaml.engine.v2.parser.ParserImpl;
import org.snakeyaml.engine.v2.resolver.ScalarResolver;
import org.snakeyaml.engine.v2.scanner.StreamReader;
import org.snakeyaml.engine.v2.schema.Schema;

/**
 * Makes a tree of a YAML document: follows aliases, separates merge keys, and bounds depth and size. A {@link Builder}
 * creates the tree's nodes.
 *
 * <p>Only the library's parser events are used, because its own tree takes several times the memory and has no limits.
 */
public final class BoundedYamlParser<V> {
    /** The limit on nesting, which is far deeper than any real configuration. */
    private static final int MAX_DEPTH = 40;

    private static final int MIN_BUFFER = 1_024;
    private static final int MAX_BUFFERS = 32;
    // An alias of one long text counts as one value, but each use of it may be copied.
    private static final int MAX_ALIASED_MIB = 16;

    private final Parser events;
    private final ScalarResolver resolver;
    private final Builder<V> builder;
    private final int maxValues;
    private final Map<Anchor, Anchored<V>> anchors = new HashMap<>();
    // Shares equal strings, because most texts in a large file are repeated.
    private final Map<String, Word> words = new HashMap<>();
    private int values;
    // The characters of all scalars so far, and how many of them came from aliases.
    private long characters;
    private long aliasedCharacters;
    private int depth;
    // The deepest nesting level reached inside the innermost open anchor.
    private int reached;

    /** Creates the nodes of a parsed YAML tree, children before their parents. */
    public interface Builder<V> {
        V scalar(Mark at, String text, Tag tag);

        V sequence(Mark at, List<V> items, Tag tag);

        /**
         * Builds a mapping.
         *
         * @param merged the values of its {@code <<} keys, which are not among the pairs
         */
        V mapping(Mark at, List<Pair<V>> pairs, List<V> merged, Tag tag);
    }

    /**
     * A key and its value.
     *
     * @param named whether the key is a literal text, and not a number, list or alias
     */
    public record Pair<V>(V key, boolean named, V value) {}

    /** The document was refused before its end, although it may be valid YAML. */
    public static final class RefusedException extends ComposerException {
        private static final long serialVersionUID = 1L;

        private RefusedException(String problem, Optional<Mark> at) {
            super(problem, at);
        }
    }

    /**
     * The value that an alias stands for.
     *
     * @param value empty until the end of the anchored value has been read
     * @param size the number of values in it
     * @param height the number of levels in it
     * @param characters the length of all its scalars
     */
    private record Anchored<V>(Event begin, Optional<V> value, int size, int height, long characters) {}

    /** A scalar's text, and the tag that it has when it is written without quotes. */
    private record Word(String text, Tag plain) {}

    /**
     * Creates a parser for one text.
     *
     * @param schema decides which words are numbers, booleans and null
     * @param maxValues the limit on values; an alias counts as everything it stands for, because ten lines of aliases
     *     can expand to billions
     */
    public BoundedYamlParser(String text, Schema schema, int maxValues, Builder<V> builder) {
        LoadSettings settings = LoadSettings.builder()
                .setCodePointLimit(Integer.MAX_VALUE)
                // The buffer grows with the longest line, because the library copies a whole line again for each buffer
                // that it reads of it.
                .setBufferSize(Math.max(MIN_BUFFER, longestLine(text) / MAX_BUFFERS))
                .build();
        this.events = new ParserImpl(settings, new StreamReader(settings, text));
        this.resolver = schema.getScalarResolver();
        this.maxValues = maxValues;
        this.builder = builder;
    }

    private static int longestLine(String text) {
        int max = 0;
        int begin = 0;
        for (int end = text.indexOf('\n'); end >= 0; end = text.indexOf('\n', begin)) {
            max = Math.max(max, end - begin);
            begin = end + 1;
        }
        return Math.max(max, text.length() - begin);
    }

    /**
     * Returns the text's only document, or empty if it has none.
     *
     * @throws org.snakeyaml.engine.v2.exceptions.YamlEngineException when it is no YAML, or is refused
     */
    public Optional<V> document() {
        events.next();
        if (events.next().getEventId() == Event.ID.StreamEnd) {
            return Optional.empty();
        }
        V root = value();
        events.next();
        if (events.next().getEventId() != Event.ID.StreamEnd) {
            throw refused(events.peekEvent(), "a second document begins, expected one document in a file");
        }
        return Optional.of(root);
    }

    private V value() {
        NodeEvent event = (NodeEvent) events.next();
        if (event instanceof AliasEvent alias) {
            return aliased(alias);
        }
        int before = values++;
        if (values > maxValues) {
            throw refused(event, "more than " + maxValues + " values in one file, expected fewer: split it");
        }
        Optional<Anchor> anchor = event.getAnchor();
        if (anchor.isEmpty()) {
            return written(event);
        }
        anchors.put(anchor.get(), new Anchored<>(event, Optional.empty(), 0, 0, 0));
        long charactersBefore = characters;
        int outside = reached;
        reached = depth;
        V value = written(event);
        anchors.put(
                anchor.get(),
                new Anchored<>(
                        event, Optional.of(value), values - before, reached - depth, characters - charactersBefore));
        reached = Math.max(reached, outside);
        return value;
    }

    private V aliased(AliasEvent alias) {
        Anchored<V> anchored = anchors.get(alias.getAlias());
        if (anchored == null) {
            throw new ComposerException("found undefined alias", alias.getStartMark());
        }
        reach(depth + anchored.height(), alias);
        values += anchored.size();
        if (values > maxValues) {
            throw refused(
                    alias,
                    "more than " + maxValues + " values, expected fewer (a YAML alias counts as"
                            + " all the values that it expands to)");
        }
        characters += anchored.characters();
        aliasedCharacters += anchored.characters();
        if (aliasedCharacters > MAX_ALIASED_MIB << 20) {
            throw refused(alias, "the aliases stand for more than " + MAX_ALIASED_MIB + " MiB of text, expected less");
        }
        return anchored.value()
                .orElseThrow(() -> refused(anchored.begin(), "refers to itself, expected no circular reference"));
    }

    private V written(NodeEvent event) {
        if (event instanceof ScalarEvent scalar) {
            characters += scalar.getValue().length();
            return builder.scalar(at(scalar), word(scalar).text(), tag(scalar));
        }
        reach(++depth, event);
        V value = event instanceof SequenceStartEvent sequence ? items(sequence) : pairs((MappingStartEvent) event);
        events.next();
        depth--;
        return value;
    }

    private void reach(int level, Event event) {
        if (level > MAX_DEPTH) {
            throw new ComposerException("nested more than " + MAX_DEPTH + " levels deep", event.getStartMark());
        }
        reached = Math.max(reached, level);
    }

    private V items(SequenceStartEvent begin) {
        List<V> items = new ArrayList<>();
        while (!events.checkEvent(Event.ID.SequenceEnd)) {
            items.add(value());
        }
        return builder.sequence(at(begin), items, tag(begin, Tag.SEQ));
    }

    private V pairs(MappingStartEvent begin) {
        List<Pair<V>> pairs = new ArrayList<>();
        List<V> merged = new ArrayList<>();
        while (!events.checkEvent(Event.ID.MappingEnd)) {
            Event key = events.peekEvent();
            if (key instanceof ScalarEvent word
                    && word.getScalarStyle() == ScalarStyle.PLAIN
                    && word.getValue().equals("<<")) {
                events.next();
                merged.add(value());
            } else {
                boolean named = key instanceof ScalarEvent name && tag(name).equals(Tag.STR);
                pairs.add(new Pair<>(value(), named, value()));
            }
        }
        return builder.mapping(at(begin), pairs, merged, tag(begin, Tag.MAP));
    }

    private Word word(ScalarEvent event) {
        Word word = words.get(event.getValue());
        if (word == null) {
            word = new Word(event.getValue(), resolver.resolve(event.getValue(), true));
            words.put(word.text(), word);
        }
        return word;
    }

    private Tag tag(ScalarEvent event) {
        return own(
                event.getTag(),
                event.getImplicit().canOmitTagInPlainScalar() ? word(event).plain() : Tag.STR);
    }

    private static Tag tag(CollectionStartEvent event, Tag usual) {
        return own(event.getTag(), usual);
    }

    private static Tag own(Optional<String> written, Tag usual) {
        return written.isEmpty() || written.get().equals("!") ? usual : new Tag(written.get());
    }

    private static Mark at(Event event) {
        return event.getStartMark().orElseThrow();
    }

    private static RefusedException refused(Event event, String problem) {
        return new RefusedException(problem, event.getStartMark());
    }
}
