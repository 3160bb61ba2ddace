package org.bolabaden.outrider.support.secret;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * Warns of likely accidents in a secret file, such as a password that ends with a space or a token in quotes. The
 * secret is still used as it is. Each warning names the file and the place, never the content.
 */
public final class SecretWarnings {
    private static final int MAX_BYTES = 65_536;
    private static final Pattern ONE_LINE = Pattern.compile(".*(password|token|url|signature)[_-]file");
    // The settings whose tokens any client that can connect may try to guess.
    private static final Set<String> TRIED = Set.of("api.token_file", "api.read_token_file", "peers.token_file");
    /** A token with fewer characters can be guessed. */
    public static final int MIN_TOKEN = 16;

    private static final Pattern VARIABLES = Pattern.compile(".*\\.secrets");
    private static final Pattern IN_QUOTES = Pattern.compile("([\"'\u201c\u2018\u201e]).*[\"'\u201d\u2019\u201c]");
    // Matches the invisible characters that copying from a browser or a chat brings: no-break and zero-width spaces,
    // and direction marks.
    private static final Pattern UNSEEN = Pattern.compile("[\\p{Cf}\\p{Cc}\u00a0]");

    private SecretWarnings() {}

    /**
     * Returns all warnings for a secret file.
     *
     * @param setting the key that names the file, such as {@code api.token_file}, which determines its expected content
     * @throws IOException when it cannot be read
     */
    public static List<String> of(String setting, Path file) throws IOException {
        if (VARIABLES.matcher(setting).matches()) {
            return EnvironmentFile.read(file, MAX_BYTES).errors();
        }
        if (!ONE_LINE.matcher(setting).matches()) {
            return List.of();
        }
        String line = SecretFile.line(file, MAX_BYTES);
        List<String> warnings = ofLine(file, line, setting.contains("password"));
        ofGuessing(setting, file, line).ifPresent(warnings::add);
        return warnings;
    }

    /**
     * Returns a warning if the token is short enough to be guessed. It is empty for a secret that clients cannot try.
     *
     * @throws IOException when the file cannot be read
     */
    public static Optional<String> ofGuessing(String setting, Path file) throws IOException {
        return TRIED.contains(setting) ? ofGuessing(setting, file, SecretFile.line(file, MAX_BYTES)) : Optional.empty();
    }

    private static Optional<String> ofGuessing(String setting, Path file, String line) {
        return TRIED.contains(setting) && line.strip().length() < MIN_TOKEN
                ? Optional.of(file + ": the token is shorter than " + MIN_TOKEN
                        + " characters, so it can be guessed; expected a long random one, as from openssl rand"
                        + " -hex 32")
                : Optional.empty();
    }

    private static List<String> ofLine(Path file, String line, boolean spaceCounts) {
        List<String> warnings = new ArrayList<>();
        if (spaceCounts && !line.equals(line.strip())) {
            warnings.add(file
                    + ": the password begins or ends with a space, which is part of it; remove the space"
                    + " unless it is intended");
        }
        if (IN_QUOTES.matcher(line.strip()).matches()) {
            warnings.add(file + ": the secret is in quotes, which are part of it; remove the quotes unless they are"
                    + " intended");
        }
        if (UNSEEN.matcher(line.strip()).find()) {
            warnings.add(file + ": the secret has an invisible character, which is part of it; retype the secret");
        }
        return warnings;
    }
}
