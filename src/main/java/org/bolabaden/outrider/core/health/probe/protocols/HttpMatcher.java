package org.bolabaden.outrider.core.health.probe.protocols;

import com.google.re2j.Pattern;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import org.bolabaden.outrider.core.config.checks.ExpectedHeaderValue;
import org.bolabaden.outrider.core.config.checks.HealthCheckDefinition;
import org.bolabaden.outrider.core.config.checks.Regex;
import org.jspecify.annotations.Nullable;

/** What an HTTP response must have, made ready once for all checks of a backend. */
final class HttpMatcher {
    final HealthCheckDefinition.Http.Expectation expectation;
    final boolean head;
    final boolean follow;
    final Map<String, Predicate<String>> identity;
    final Map<String, Predicate<String>> headers;
    final Set<String> headerNames;
    final @Nullable BodyPattern text;
    final @Nullable Pattern regex;

    HttpMatcher(HealthCheckDefinition.Http.Expectation expectation, HealthCheckDefinition.Http.Request request) {
        this.expectation = expectation;
        this.head = request.method().equals("HEAD");
        this.follow = request.followRedirects();
        this.identity = ready(expectation.identity());
        this.headers = ready(expectation.headers());
        Set<String> names = new HashSet<>(identity.keySet());
        names.addAll(headers.keySet());
        if (follow) {
            names.add(HeaderScanner.LOCATION);
        }
        this.headerNames = Set.copyOf(names);
        // An empty expected text is dropped, since every body contains it.
        this.text = expectation
                .body()
                .filter(expected -> !expected.isEmpty())
                .map(BodyPattern::new)
                .orElse(null);
        this.regex = expectation.bodyRegex().map(Regex::pattern).orElse(null);
    }

    /** Returns true if the check has an expectation of the body. */
    boolean wantsBody() {
        return text != null || regex != null || !expectation.json().isEmpty();
    }

    /** Returns true if the check needs any header, including those that tell where the body ends. */
    boolean wantsHeaders() {
        return wantsBody() || !headerNames.isEmpty();
    }

    /** Creates the matcher for one response's body. Call it only if the check expects something of the body. */
    BodyMatcher bodyMatcher() {
        BodyPattern alone = text;
        return alone != null && regex == null && expectation.json().isEmpty()
                ? new BodyMatcher.Containing(alone)
                : new BodyMatcher.Whole(this);
    }

    private static Map<String, Predicate<String>> ready(Map<String, ExpectedHeaderValue> expected) {
        Map<String, Predicate<String>> ready = new LinkedHashMap<>();
        expected.forEach((name, value) -> ready.put(name.toLowerCase(Locale.ROOT), predicate(value)));
        // Nearly all of these maps are empty and each backend has two, so the shared empty map saves memory.
        return ready.isEmpty() ? Map.of() : ready;
    }

    private static Predicate<String> predicate(ExpectedHeaderValue value) {
        return switch (value) {
            case ExpectedHeaderValue.Exactly exactly -> exactly.text()::equals;
            case ExpectedHeaderValue.Matching matching -> {
                Pattern pattern = matching.regex().pattern();
                yield seen -> pattern.matcher(seen).find();
            }
        };
    }
}
