package org.bolabaden.outrider.core.config.load.services;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.regex.Pattern;
import org.bolabaden.outrider.core.config.settings.NodeSettings.Template;

/**
 * Recognises the copy of a built-in template by its heading, which survives the user's edits and Outrider's upgrades.
 */
public final class BuiltInTemplateCopyDetector {
    private static final int MAX_TEMPLATE = 1 << 20;
    private static final Pattern HEADING =
            Pattern.compile("# Rendered by Outrider from the \\w+ services of the registry \\((" + Template.BUILTIN
                    + "(?:" + String.join("|", Template.BUILTINS) + "))\\)");

    private BuiltInTemplateCopyDetector() {}

    /**
     * Returns the {@link Template#kind}. While the template is missing or empty, as during a save, its last output
     * tells the kind. So the hops and certificates that depend on it stay.
     */
    public static String of(String input, Path output) {
        if (input.startsWith(Template.BUILTIN)) {
            return input;
        }
        return text(Path.of(input))
                .or(() -> text(output))
                .flatMap(text -> HEADING.matcher(text).results().findFirst())
                .map(heading -> heading.group(1))
                .orElse(input);
    }

    /** Returns the beginning of a file; empty if the file is blank or cannot be read. */
    public static Optional<String> text(Path file) {
        if (!Files.isRegularFile(file)) {
            return Optional.empty();
        }
        try (InputStream in = Files.newInputStream(file)) {
            return Optional.of(new String(in.readNBytes(MAX_TEMPLATE), StandardCharsets.UTF_8))
                    .filter(text -> !text.isBlank());
        } catch (IOException reportedByTheRenderer) {
            return Optional.empty();
        }
    }
}
