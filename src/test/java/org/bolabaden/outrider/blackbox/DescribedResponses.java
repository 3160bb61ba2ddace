package org.bolabaden.outrider.blackbox;

import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.ByteArrayInputStream;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.HttpURLConnection;
import java.net.URI;
import java.net.URL;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.zip.GZIPInputStream;

/**
 * Fails a test that gets a response of which this build's OpenAPI document is not true. A test that waits may swallow
 * the failure, so each mismatch is also appended to {@code target/openapi-mismatches.txt}.
 */
public final class DescribedResponses {
    private static final Path MISMATCHES =
            Path.of(System.getProperty("outrider.build.directory", "target"), "openapi-mismatches.txt");
    private static final Optional<OpenApiDocument> DOCUMENT = read();
    private static final Pattern RAW = Pattern.compile("(?s)HTTP/1\\.. ([2-5]\\d\\d)(.*?)\r\n\r\n(.*)");
    private static final Set<Long> FITTING = ConcurrentHashMap.newKeySet();
    private static final Set<String> WRITTEN = ConcurrentHashMap.newKeySet();

    private DescribedResponses() {}

    /**
     * Returns the response if the document describes it. A response that differs from an earlier one only in digits is
     * not parsed again.
     */
    public static Sidecar.Response checked(String method, String target, Sidecar.Response response) {
        String request = method + " " + target + " answered " + response.status();
        long form = hashWithoutDigits((request + response.type()).hashCode(), response.body());
        // The tests' clients report a missing answer as status 0.
        if (response.status() == 0 || DOCUMENT.isEmpty() || FITTING.contains(form)) {
            return response;
        }
        List<String> mismatches = DOCUMENT.get().mismatches(method, target, response);
        if (!mismatches.isEmpty()) {
            mismatches.stream()
                    .map(one -> request + ": " + one)
                    .filter(WRITTEN::add)
                    .forEach(DescribedResponses::append);
            throw new AssertionError(request + ", which the OpenAPI document does not describe: " + mismatches);
        }
        FITTING.add(form);
        return response;
    }

    /** The same for a response that the JDK's client got. */
    public static HttpResponse<String> checked(HttpResponse<String> response) {
        checked(
                response.request().method(),
                response.uri().getRawPath(),
                new Sidecar.Response(
                        response.statusCode(),
                        response.headers().firstValue("Content-Type").orElse(""),
                        response.body()));
        return response;
    }

    /** Sends the connection's request, and returns the response if the document describes it. */
    public static Sidecar.Response checked(HttpURLConnection connection) throws IOException {
        int status = connection.getResponseCode();
        try (InputStream in = status < 400 ? connection.getInputStream() : connection.getErrorStream()) {
            String body = in == null ? "" : new String(in.readAllBytes(), StandardCharsets.UTF_8);
            return checked(
                    connection.getRequestMethod(),
                    connection.getURL().getPath(),
                    new Sidecar.Response(status, connection.getContentType(), body));
        }
    }

    /**
     * Checks the bytes that a socket got for a request which begins with method and target, and returns them as text.
     */
    public static String checked(String request, byte[] received) {
        String[] words = request.split(" ", 3);
        Matcher response = RAW.matcher(new String(received, StandardCharsets.ISO_8859_1));
        if (words.length > 1 && response.matches()) {
            String head = response.group(2);
            String body = header(head, "transfer-encoding").equals("chunked")
                    ? unchunked(response.group(3))
                    : response.group(3);
            checked(
                    words[0],
                    words[1],
                    new Sidecar.Response(
                            Integer.parseInt(response.group(1)),
                            header(head, "content-type"),
                            new String(body.getBytes(StandardCharsets.ISO_8859_1), StandardCharsets.UTF_8)));
        }
        return new String(received, StandardCharsets.UTF_8);
    }

    /** Returns the value of a header in a response's head; empty if it has none. */
    public static String header(String head, String name) {
        Matcher line = Pattern.compile("(?im)^" + name + ": *(.*)").matcher(head);
        return line.find() ? line.group(1) : "";
    }

    /** Returns the text of a compressed body, so that it can be checked. */
    static String unzipped(byte[] body) {
        try (InputStream in = new GZIPInputStream(new ByteArrayInputStream(body))) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException broken) {
            throw new UncheckedIOException(broken);
        }
    }

    private static String unchunked(String chunks) {
        StringBuilder body = new StringBuilder();
        for (int at = 0; at < chunks.length(); ) {
            int start = chunks.indexOf("\r\n", at) + 2;
            int end = start + Integer.parseInt(chunks, at, start - 2, 16);
            body.append(chunks, start, end);
            at = end + 2;
        }
        return body.toString();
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
        URL document = DescribedResponses.class.getResource("/openapi/openapi.json");
        try (InputStream in = document.openStream()) {
            return document.getProtocol().equals("file") && isOutdated(new File(URI.create(document.toString())))
                    ? Optional.empty()
                    : Optional.of(new OpenApiDocument(new ObjectMapper().readTree(in)));
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }

    /**
     * An IDE compiles without generating the document. Then no response is checked, and only {@link OpenApiIT} fails.
     */
    private static boolean isOutdated(File document) throws IOException {
        long generated = document.lastModified();
        try (Stream<Path> files = Files.walk(document.toPath().getParent().resolveSibling("org"))) {
            return files.anyMatch(
                    file -> file.toString().endsWith(".class") && file.toFile().lastModified() > generated);
        }
    }
}
