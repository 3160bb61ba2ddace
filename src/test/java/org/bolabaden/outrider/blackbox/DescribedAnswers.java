package org.bolabaden.outrider.blackbox;

import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.URL;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/**
 * Fails a test that gets an answer of which this build's OpenAPI document is not true. A test that waits may swallow the failure, so
 * each mismatch is also appended to {@code target/openapi-mismatches.txt}.
 */
public final class DescribedAnswers {
    private static final Path MISMATCHES =
            Path.of(System.getProperty("outrider.build.directory", "target"), "openapi-mismatches.txt");
    private static final Optional<OpenApiDocument> DOCUMENT = read();
    private static final Set<Long> FITTING = ConcurrentHashMap.newKeySet();
    private static final Set<String> WRITTEN = ConcurrentHashMap.newKeySet();

    private DescribedAnswers() {}

    /** Returns the answer if the document describes it. An answer that differs from an earlier one only in digits is not parsed again. */
    public static Sidecar.Answer checked(String method, String target, Sidecar.Answer answer) {
        String request = method + " " + target + " answered " + answer.status();
        long form = hashWithoutDigits((request + answer.type()).hashCode(), answer.body());
        if (DOCUMENT.isEmpty() || FITTING.contains(form)) {
            return answer;
        }
        List<String> mismatches = DOCUMENT.get().mismatches(method, target, answer);
        if (!mismatches.isEmpty()) {
            mismatches.stream()
                    .map(one -> request + ": " + one)
                    .filter(WRITTEN::add)
                    .forEach(DescribedAnswers::append);
            throw new AssertionError(request + ", which the OpenAPI document does not describe: " + mismatches);
        }
        FITTING.add(form);
        return answer;
    }

    /** The same for an answer that the JDK's client got. */
    public static HttpResponse<String> checked(HttpResponse<String> answer) {
        checked(
                answer.request().method(),
                answer.uri().getRawPath(),
                new Sidecar.Answer(
                        answer.statusCode(),
                        answer.headers().firstValue("Content-Type").orElse(""),
                        answer.body()));
        return answer;
    }

    /** Returns true unless the document is out of date. */
    static boolean isChecking() {
        return DOCUMENT.isPresent();
    }

    private static long hashWithoutDigits(long seed, String text) {
        long hash = seed;
        for (int index = 0; index < text.length(); index++) {
            char letter = text.charAt(index);
            hash = letter >= '0' && letter <= '9' ? hash : hash * 1_000_003 + letter;
        }
        return hash;
    }

    private static void append(String line) {
        try {
            Files.writeString(MISMATCHES, line + "\n", StandardOpenOption.CREATE, StandardOpenOption.APPEND);
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }

    private static Optional<OpenApiDocument> read() {
        URL document = DescribedAnswers.class.getResource("/openapi/openapi.json");
        try (InputStream in = document.openStream()) {
            return document.getProtocol().equals("file") && isOutdated(new File(URI.create(document.toString())))
                    ? Optional.empty()
                    : Optional.of(new OpenApiDocument(new ObjectMapper().readTree(in)));
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }

    /** An IDE compiles without generating the document. Then no answer is checked, and only {@link OpenApiIT} fails. */
    private static boolean isOutdated(File document) throws IOException {
        long generated = document.lastModified();
        try (Stream<Path> files = Files.walk(document.toPath().getParent().resolveSibling("org"))) {
            return files.anyMatch(
                    file -> file.toString().endsWith(".class") && file.toFile().lastModified() > generated);
        }
    }
}
