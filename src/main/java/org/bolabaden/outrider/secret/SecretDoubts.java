package org.bolabaden.outrider.secret;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * What a file with secrets may have and its writer seldom means: a password that ends with a space, a token in quotes. It is
 * used as it is. Each line names the file and the place, and never what is there.
 */
public final class SecretDoubts {
    private static final int LONGEST = 65_536;
    private static final Pattern ONE_LINE = Pattern.compile(".*(password|token|url|signature)[_-]file");
    // Those that anybody may try who can connect to us.
    private static final Set<String> TRIED = Set.of("api.token_file", "api.read_token_file", "peers.token_file");
    /** A token with fewer characters can be guessed. */
    public static final int SHORTEST = 16;

    private static final Pattern VARIABLES = Pattern.compile(".*\\.secrets");
    private static final Pattern IN_QUOTES = Pattern.compile("([\"'\u201c\u2018\u201e]).*[\"'\u201d\u2019\u201c]");
    // What copying from a browser or a chat brings: no-break and zero-width spaces, and marks of direction.
    private static final Pattern UNSEEN = Pattern.compile("[\\p{Cf}\\p{Cc}\u00a0]");

    private SecretDoubts() {}

    /**
     * All of a file's.
     *
     * @param setting that names it, as {@code api.token_file}: what is in it depends on that
     * @throws IOException when it cannot be read
     */
    public static List<String> of(String setting, Path file) throws IOException {
        if (VARIABLES.matcher(setting).matches()) {
            return EnvironmentFile.read(file, LONGEST).mistakes();
        }
        if (!ONE_LINE.matcher(setting).matches()) {
            return List.of();
        }
        String line = SecretFile.line(file, LONGEST);
        List<String> doubts = ofLine(file, line, setting.contains("password"));
        ofGuessing(setting, file, line).ifPresent(doubts::add);
        return doubts;
    }

    /**
     * What is wrong with a token that can be found by trying; empty: nothing, or nobody can try this one.
     *
     * @throws IOException when it cannot be read
     */
    public static Optional<String> ofGuessing(String setting, Path file) throws IOException {
        return TRIED.contains(setting) ? ofGuessing(setting, file, SecretFile.line(file, LONGEST)) : Optional.empty();
    }

    private static Optional<String> ofGuessing(String setting, Path file, String line) {
        return TRIED.contains(setting) && line.strip().length() < SHORTEST
                ? Optional.of(file + ": the token is shorter than " + SHORTEST
                        + " characters, so that it can be guessed; expected a long random one, as from openssl rand"
                        + " -hex 32")
                : Optional.empty();
    }

    private static List<String> ofLine(Path file, String line, boolean spaceCounts) {
        List<String> doubts = new ArrayList<>();
        if (spaceCounts && !line.equals(line.strip())) {
            doubts.add(
                    file
                            + ": the password begins or ends with a space, which is part of it; expected none unless it is meant");
        }
        if (IN_QUOTES.matcher(line.strip()).matches()) {
            doubts.add(file + ": the secret is in quotes, which are part of it; expected none unless they are meant");
        }
        if (UNSEEN.matcher(line.strip()).find()) {
            doubts.add(file + ": the secret has a character that nobody sees, which is part of it; type it anew");
        }
        return doubts;
    }
}
