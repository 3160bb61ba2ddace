package org.bolabaden.outrider.features.outputs.render.model;

import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The names that an application reads as one header. CGI, PHP and WSGI turn a name into a variable, in which every
 * character but a letter or a digit is an underscore. So a client's {@code Remote_User} or {@code Remote.User} passes
 * for the proxy's {@code Remote-User}. Pure.
 */
final class SpoofableHeaderSpellings {
    // The maximum number of words in a header name for which every mix of "-", "_" and "." between them is listed. Five
    // words give
    // 80 other spellings already.
    private static final int MAX_PARTS = 5;

    private SpoofableHeaderSpellings() {}

    /**
     * Returns a regular expression that matches these header names in lower case, with any separator in place of a
     * hyphen. Go and HAProxy read it alike.
     */
    static String regex(Collection<String> names) {
        return names.stream()
                .map(name -> name.toLowerCase(Locale.ROOT).replace("-", "[^a-z0-9]"))
                .collect(Collectors.joining("|", "^(", ")$"));
    }

    /**
     * Lists the spellings of a header name with underscores or dots for hyphens, for settings that take no regular
     * expression. A long name gets only the spelling with all underscores and that with all dots.
     */
    static Stream<String> others(String name) {
        List<String> parts = List.of(name.split("-", -1));
        Stream<String> all =
                parts.size() > MAX_PARTS ? Stream.of(name.replace('-', '_'), name.replace('-', '.')) : joined(parts);
        return all.filter(spelling -> !spelling.equals(name));
    }

    private static Stream<String> joined(List<String> parts) {
        return parts.size() == 1
                ? parts.stream()
                : joined(parts.subList(1, parts.size()))
                        .flatMap(rest -> Stream.of("-", "_", ".").map(mark -> parts.getFirst() + mark + rest));
    }
}
