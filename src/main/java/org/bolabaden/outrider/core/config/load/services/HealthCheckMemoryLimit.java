package org.bolabaden.outrider.core.config.load.services;

import java.util.HashSet;
import java.util.Set;
import java.util.stream.Stream;
import org.bolabaden.outrider.core.config.checks.ExpectedHeaderValue;
import org.bolabaden.outrider.core.config.checks.HealthCheckDefinition;
import org.bolabaden.outrider.core.config.checks.Regex;
import org.bolabaden.outrider.core.config.checks.RegexSizeEstimator;
import org.bolabaden.outrider.core.config.checks.TcpExpectation;
import org.bolabaden.outrider.core.config.yaml.ErrorCollector;

/**
 * Estimates and limits the memory that the texts and expressions of a registry's checks will take. A small file can ask
 * for much, because every backend gets its own copy of what it inherits from {@code defaults}.
 */
final class HealthCheckMemoryLimit {
    // This is a quarter of the heap, and leaves 3 kB to each backend of the largest registry.
    private static final int MAX_MIB = 64;
    private static final int BYTES_OF_STEP = 100;
    private static final int BYTES_OF_ENTRY = 100;
    // An expected text comes with a search table of four bytes for each of its own.
    private static final int BYTES_OF_EXPECTED = 5;

    private final ErrorCollector errors;
    private final Set<Regex> compiled = new HashSet<>();
    private long bytes;

    HealthCheckMemoryLimit(ErrorCollector errors) {
        this.errors = errors;
    }

    /** Returns true if the limit was passed. That was reported, and no more checks should be made. */
    boolean isExhausted() {
        return bytes > MAX_MIB << 20;
    }

    /** Counts a check, or one part of a combined check, for all backends of the service. */
    void add(DecodedServiceEntry service, HealthCheckDefinition check) {
        if (isExhausted()) {
            return;
        }
        bytes += ofEachBackend(check)
                * Math.max(1, service.keys().list(ServiceSchema.BACKENDS).size());
        bytes += expressions(check)
                .filter(compiled::add)
                .mapToLong(regex -> BYTES_OF_STEP * RegexSizeEstimator.of(regex.text()))
                .sum();
        if (isExhausted()) {
            errors.add(
                    service.name(),
                    "the checks of all backends need more than " + MAX_MIB
                            + " MiB of memory once this service is added, expected fewer or shorter headers,"
                            + " texts and expressions");
        }
    }

    private static long ofEachBackend(HealthCheckDefinition check) {
        return switch (check) {
            case HealthCheckDefinition.Http http ->
                http.request().path().length()
                        + ofTexts(http.request().headers().values().stream())
                        + ofExpected(http.expect());
            case HealthCheckDefinition.Tcp tcp ->
                tcp.send().map(sent -> sent.latin1().length()).orElse(0)
                        + (tcp.expect().orElse(null) instanceof TcpExpectation.Containing text
                                ? (long) BYTES_OF_EXPECTED
                                        * text.octets().latin1().length()
                                : 0);
            case HealthCheckDefinition.Exec exec -> ofTexts(exec.command().stream());
            default -> 0;
        };
    }

    private static long ofExpected(HealthCheckDefinition.Http.Expectation expect) {
        return (long) BYTES_OF_EXPECTED * expect.body().orElse("").length()
                + ofTexts(expect.json().values().stream())
                + ofTexts(Stream.concat(expect.headers().keySet().stream(), expect.identity().keySet().stream()));
    }

    private static long ofTexts(Stream<String> texts) {
        return texts.mapToLong(text -> BYTES_OF_ENTRY + text.length()).sum();
    }

    private static Stream<Regex> expressions(HealthCheckDefinition check) {
        return switch (check) {
            case HealthCheckDefinition.Http http ->
                Stream.concat(
                        http.expect().bodyRegex().stream(),
                        Stream.concat(
                                        http.expect().headers().values().stream(),
                                        http.expect().identity().values().stream())
                                .flatMap(value -> value instanceof ExpectedHeaderValue.Matching matching
                                        ? Stream.of(matching.regex())
                                        : Stream.empty()));
            case HealthCheckDefinition.Tcp tcp
            when tcp.expect().orElse(null) instanceof TcpExpectation.Matching matching -> Stream.of(matching.regex());
            default -> Stream.empty();
        };
    }
}
