package org.bolabaden.outrider.core.config.yaml;

import java.util.Optional;
import java.util.function.Predicate;
import org.snakeyaml.engine.v2.exceptions.Mark;
import org.snakeyaml.engine.v2.exceptions.MarkedYamlEngineException;
import org.snakeyaml.engine.v2.exceptions.YamlEngineException;
import org.snakeyaml.engine.v2.schema.JsonSchema;

/**
 * Reads one YAML document into a {@link YamlNode} tree. Whatever the bytes are, the outcome is a tree or at least one
 * error: size, depth, aliases, encoding and the number of documents are bounded before anything is decoded.
 *
 * @param keys tests whether a word is a key of Outrider's files, which a message may quote
 */
public record YamlReader(ErrorCollector errors, Predicate<String> keys) {
    /** Begins the message about a tag that is not YAML's own, such as Compose's {@code !reset}. */
    public static final String FOREIGN_TAG = "a tag, which begins with !,";

    /** The limit on values in a file, which is more than the largest registry has with a line for each backend. */
    public static final int MAX_VALUES = 200_000;

    /** Parses the file. Returns empty after reporting why it cannot be parsed, or that it has no value at all. */
    public Optional<YamlNode> read(SourceFile file) {
        return file.text(errors).flatMap(text -> parse(file, text));
    }

    /** Whether the file holds nothing at all, not even a comment. */
    public static boolean isEmpty(SourceFile file) {
        return file.text(new ErrorCollector()).filter(String::isBlank).isPresent();
    }

    /** Whether the file holds nothing but space and comments. */
    public static boolean isBlank(SourceFile file) {
        return file.text(new ErrorCollector())
                .filter(text -> text.lines()
                        .map(String::strip)
                        .allMatch(line -> line.isEmpty() || line.startsWith("#") || line.equals("---")))
                .isPresent();
    }

    private Optional<YamlNode> parse(SourceFile file, String text) {
        YamlTreeBuilder builder = new YamlTreeBuilder(file.path());
        try {
            Optional<YamlNode> root = new BoundedYamlParser<>(text, new JsonSchema(), MAX_VALUES, builder).document();
            if (root.isEmpty()) {
                errors.add(SourcePosition.startOf(file.path()), "the file is empty, expected a mapping");
            }
            root.ifPresent(tree -> builder.report(tree, errors));
            return root.filter(tree -> !(tree instanceof YamlNode.Refused));
        } catch (BoundedYamlParser.RefusedException refused) {
            errors.add(place(file, refused.getProblemMark()), refused.getProblem());
        } catch (MarkedYamlEngineException malformed) {
            SourcePosition position = place(file, malformed.getProblemMark().or(malformed::getContextMark));
            String remedy = new YamlSyntaxErrorHints(
                            text.lines().limit(position.line()).toList(),
                            position.column(),
                            String.valueOf(malformed.getProblem()),
                            place(file, malformed.getContextMark()).line(),
                            String.valueOf(malformed.getContext()),
                            keys)
                    .remedy();
            errors.add(position, "not valid YAML: " + (remedy.isEmpty() ? sentence(malformed) : remedy));
        } catch (YamlEngineException malformed) {
            errors.add(
                    SourcePosition.startOf(file.path()),
                    "not valid YAML: " + ParserMessageRedactor.of(String.valueOf(malformed.getMessage())));
        }
        return Optional.empty();
    }

    private static String sentence(MarkedYamlEngineException malformed) {
        String context = malformed.getContext();
        return ParserMessageRedactor.of(malformed.getProblem())
                + (context == null || context.isEmpty() ? "" : ", " + ParserMessageRedactor.of(context));
    }

    private static SourcePosition place(SourceFile file, Optional<Mark> mark) {
        return mark.map(m -> new SourcePosition(file.path(), m.getLine() + 1, m.getColumn() + 1))
                .orElse(SourcePosition.startOf(file.path()));
    }
}
