package org.bolabaden.outrider.registry.yaml;

import java.util.Optional;
import java.util.function.Predicate;
import org.bolabaden.outrider.observe.SavedText;
import org.snakeyaml.engine.v2.api.LoadSettings;
import org.snakeyaml.engine.v2.exceptions.Mark;
import org.snakeyaml.engine.v2.exceptions.MarkedYamlEngineException;
import org.snakeyaml.engine.v2.exceptions.YamlEngineException;
import org.snakeyaml.engine.v2.nodes.Node;

/**
 * Reads one YAML document into a {@link Yaml} tree. Whatever the bytes are, the outcome is a tree or at least one
 * mistake: size, depth, aliases, encoding and the number of documents are bounded before anything is decoded.
 *
 * @param keys whether a word is a key that our files have: a message may repeat it
 */
public record YamlReader(Problems problems, Predicate<String> keys) {
    private static final int SMALLEST_BUFFER = 1_024;
    private static final int MOST_BUFFERS = 32;

    /** The document; empty when it was told why there is none, or when the file has no value at all. */
    public Optional<Yaml> read(SourceFile file) {
        return file.text(problems).flatMap(text -> parse(file, text));
    }

    /** Whether the file holds nothing at all, not even a comment. */
    public static boolean isEmpty(SourceFile file) {
        return SavedText.ofAscii(file.bytes()).isBlank();
    }

    /** Whether the file holds nothing but space and comments. */
    public static boolean isBlank(SourceFile file) {
        return SavedText.ofAscii(file.bytes())
                .lines()
                .allMatch(line -> line.isBlank()
                        || line.stripLeading().startsWith("#")
                        || line.strip().equals("---"));
    }

    private Optional<Yaml> parse(SourceFile file, String text) {
        LoadSettings settings = LoadSettings.builder()
                .setLabel(file.path().toString())
                .setCodePointLimit(SourceFile.LARGEST)

                // The library copies all of a line anew for each buffer that it reads of it.
                .setBufferSize(Math.max(SMALLEST_BUFFER, text.length() / MOST_BUFFERS))
                .setAllowNonScalarKeys(true)
                // Our own budget counts values: the library's default refuses one check shared by 51 services.
                .setMaxAliasesForCollections(Integer.MAX_VALUE)
                .build();
        try {
            BoundedComposer documents = new BoundedComposer(settings, text);
            if (!documents.hasNext()) {
                problems.add(SourcePosition.startOf(file.path()), "the file is empty, expected a mapping");
                return Optional.empty();
            }
            Node root = documents.next();
            if (documents.hasNext()) {
                SourcePosition second = place(file, documents.next().getStartMark());
                problems.add(second, "a second document begins, expected one document in a file");
                return Optional.empty();
            }
            return new TreeBuilder(file.path(), problems).build(root);
        } catch (BoundedComposer.TooManyValuesException many) {
            problems.add(place(file, many.getProblemMark()), many.getProblem());
        } catch (MarkedYamlEngineException malformed) {
            SourcePosition where = place(file, malformed.getProblemMark().or(malformed::getContextMark));
            String remedy = new BrokenYaml(
                            text.lines().limit(where.line()).toList(),
                            where.column(),
                            String.valueOf(malformed.getProblem()),
                            place(file, malformed.getContextMark()).line(),
                            String.valueOf(malformed.getContext()),
                            keys)
                    .remedy();
            problems.add(where, "not valid YAML: " + (remedy.isEmpty() ? sentence(malformed) : remedy));
        } catch (YamlEngineException malformed) {
            problems.add(
                    SourcePosition.startOf(file.path()),
                    "not valid YAML: " + ParserMessages.of(String.valueOf(malformed.getMessage())));
        }
        return Optional.empty();
    }

    private static String sentence(MarkedYamlEngineException malformed) {
        String context = malformed.getContext();
        return ParserMessages.of(malformed.getProblem())
                + (context == null || context.isEmpty() ? "" : ", " + ParserMessages.of(context));
    }

    private static SourcePosition place(SourceFile file, Optional<Mark> mark) {
        return mark.map(m -> new SourcePosition(file.path(), m.getLine() + 1, m.getColumn() + 1))
                .orElse(SourcePosition.startOf(file.path()));
    }
}
