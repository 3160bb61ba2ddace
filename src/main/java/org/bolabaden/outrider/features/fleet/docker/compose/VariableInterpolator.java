package org.bolabaden.outrider.features.fleet.docker.compose;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.bolabaden.outrider.core.config.yaml.ConfigurationException;
import org.bolabaden.outrider.core.config.yaml.ErrorCollector;
import org.bolabaden.outrider.core.config.yaml.SourceFile;
import org.bolabaden.outrider.support.files.FileContent;

/**
 * Fills in the variables of a Compose file as Compose does: from the environment, else from {@code .env} beside the
 * file, else from the default in the file. A variable that is not set stays as it is written.
 *
 * @param known the variables' values by name
 */
record VariableInterpolator(Map<String, String> known) {
    private static final Pattern START =
            Pattern.compile("\\$(?:\\$|\\{(?<braced>[A-Za-z_]\\w*+)(?<sign>:?[-?+]|(?=}))|(?<bare>[A-Za-z_]\\w*+))");
    private static final Pattern ASSIGNMENT = Pattern.compile(
            "\\s*+(?:export\\s++)?(\\w++)\\s*+[=:]\\s*+(?:\"([^\"]*+)\"|'([^']*+)'|(.*?))(?:\\s++#.*)?\\s*+");
    private static final int MAX_DEPTH = 10;
    // Values are limited in length, because lines of .env that each repeat the one before grow exponentially.
    private static final int MAX = 65_536;

    /** Reads the variables for the Compose files of a directory. */
    static VariableInterpolator of(Path directory, Map<String, String> environment) throws ConfigurationException {
        VariableInterpolator variables = new VariableInterpolator(new HashMap<>(environment));
        try {
            Path file = directory.resolve(".env");
            if (Files.isRegularFile(file)) {
                ErrorCollector errors = new ErrorCollector();
                Optional<String> text =
                        SourceFile.of(file, FileContent.of(file).bytes()).text(errors);
                errors.throwIfAny();
                text.orElseThrow()
                        .lines()
                        .map(ASSIGNMENT::matcher)
                        .filter(line -> line.matches() && !environment.containsKey(line.group(1)))
                        .forEach(variables::assign);
            }
        } catch (IOException unreadable) {
            // An unreadable .env is not reported here: its variables are named where they are missing.
        }
        return variables;
    }

    private void assign(Matcher line) {
        String written = line.group(2) != null ? line.group(2) : line.group(4);
        if (written == null) {
            known.put(line.group(1), line.group(3));
        } else if (missing(written).isEmpty() && fill(written).length() <= MAX) {
            known.put(line.group(1), fill(written));
        }
    }

    /** Returns the text with all known variables filled in. */
    String fill(String text) {
        return fill(text, unset -> {}, 0);
    }

    /** The first variable of a text that is not set and has no default, as {@code ${NAME}}. */
    Optional<String> missing(String text) {
        StringBuilder first = new StringBuilder();
        var _ = fill(text, name -> first.append(first.isEmpty() ? "${" + name + "}" : ""), 0);
        return Optional.of(first.toString()).filter(name -> !name.isEmpty());
    }

    private String fill(String text, Consumer<String> unset, int depth) {
        StringBuilder filled = new StringBuilder();
        Matcher start = START.matcher(text);
        int from = 0;
        while (start.find(from)) {
            filled.append(text, from, start.start());
            String name = start.group("braced") != null ? start.group("braced") : start.group("bare");
            from = start.group("braced") != null ? behindBrace(text, start.end()) : start.end();
            if (name == null) {
                filled.append('$');
                continue;
            }
            String operator = Optional.ofNullable(start.group("sign")).orElse("");
            String other = text.substring(start.end(), Math.max(start.end(), from - 1));
            Optional<String> value =
                    Optional.ofNullable(known.get(name)).filter(set -> !operator.startsWith(":") || !set.isEmpty());
            boolean tooMuch = depth >= MAX_DEPTH || filled.length() > text.length() + MAX;
            if (!tooMuch && operator.endsWith(value.isPresent() ? "+" : "-")) {
                filled.append(fill(other, unset, depth + 1));
            } else if (tooMuch || (value.isEmpty() && !operator.endsWith("+"))) {
                unset.accept(name);
                filled.append(text, start.start(), from);
            } else {
                filled.append(value.orElse(""));
            }
        }
        return filled.append(text, from, text.length()).toString();
    }

    /** The index behind the brace that closes a variable. A default may have variables too. */
    private static int behindBrace(String text, int from) {
        int open = 1;
        int at = from;
        for (; at < text.length() && open > 0; at++) {
            open += text.charAt(at) == '{' ? 1 : text.charAt(at) == '}' ? -1 : 0;
        }
        return at;
    }
}
