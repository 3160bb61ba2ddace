package org.bolabaden.outrider.cli.command;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.time.LocalDate;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The HAProxy and Traefik releases that {@code releases.txt} lists as unsafe, and the warning for one that is running.
 *
 * @param asOf the day on which the list was last compared with the advisories
 */
public record VulnerableProxyVersions(LocalDate asOf, List<Line> lines) {
    // The version of HAProxy's own builds, including its Docker image, ends in a commit: 3.2.11-a1b2c3d.
    private static final Pattern VERSION = Pattern.compile("v?(([0-9]+\\.[0-9]+)(?:\\.[0-9]+)?)(?:-[0-9a-f]{7,}|(.*))");
    private static final Pattern DATE = Pattern.compile("as of ([0-9-]{10})");
    private static final Pattern NUMBER = Pattern.compile("[0-9]+");

    /**
     * A release series, such as 3.2, or the updates of a distribution's package, such as 2.6.12-1+deb12.
     *
     * @param fixed the first release of the series that has the fix; empty if none has it
     */
    public record Line(String program, String name, Optional<String> fixed, Optional<String> advisory) {}

    public static VulnerableProxyVersions read() {
        try (InputStream file =
                Objects.requireNonNull(VulnerableProxyVersions.class.getResourceAsStream("/releases.txt"))) {
            String text = new String(file.readAllBytes(), StandardCharsets.UTF_8);
            return new VulnerableProxyVersions(
                    LocalDate.parse(DATE.matcher(text)
                            .results()
                            .findFirst()
                            .orElseThrow()
                            .group(1)),
                    text.lines()
                            .filter(line -> !line.startsWith("#"))
                            .map(line -> line.split(" +"))
                            .map(words -> new Line(words[0], words[1], unlessDash(words[2]), unlessDash(words[3])))
                            .toList());
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }

    private static Optional<String> unlessDash(String word) {
        return word.equals("-") ? Optional.empty() : Optional.of(word);
    }

    /** Returns a warning if the running version is unsafe or too old. The warning names the version to update to. */
    public Optional<String> warning(String program, String running) {
        Matcher parts = VERSION.matcher(running);
        if (!parts.matches()) {
            return Optional.empty();
        }
        List<Line> known =
                lines.stream().filter(line -> line.program().equals(program)).toList();
        String oldest = known.getFirst().name();
        if (isOlder(parts.group(2), oldest)) {
            return Optional.of(program + " " + running + " is too old for Outrider: expected " + oldest + " or newer");
        }
        boolean packaged = parts.group(3) != null && !parts.group(3).isEmpty();
        String version = packaged ? running : parts.group(1);
        // The first package of a Debian release has no +deb12 suffix yet.
        return known.stream()
                .filter(line -> packaged
                        ? line.name().startsWith(running + "+") || running.startsWith(line.name() + "u")
                        : line.name().equals(parts.group(2)))
                .filter(line ->
                        line.fixed().map(fixed -> isOlder(version, fixed)).orElse(true))
                .findFirst()
                .map(line -> program + " " + running + " is known to be unsafe, as of " + asOf
                        + line.advisory().map(advisory -> " (" + advisory + ")").orElse("")
                        + ": update to " + remedy(known, line) + " or newer");
    }

    /** Returns the fixed release of the unsafe series, or else of the next series that has one. */
    private static String remedy(List<Line> known, Line unsafe) {
        return known.stream()
                .dropWhile(line -> !line.equals(unsafe))
                .flatMap(line -> line.fixed().stream())
                .findFirst()
                .orElseThrow();
    }

    private static boolean isOlder(String version, String other) {
        return Arrays.compare(numbers(version), numbers(other)) < 0;
    }

    private static BigInteger[] numbers(String version) {
        return NUMBER.matcher(version)
                .results()
                .map(MatchResult::group)
                .map(BigInteger::new)
                .toArray(BigInteger[]::new);
    }
}
