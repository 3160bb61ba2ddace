package org.bolabaden.outrider.core.health.probe.protocols;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.google.re2j.Pattern;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Map;

/** Decides whether an HTTP body has the expected content. It takes one byte at a time. */
sealed interface BodyMatcher {
    /** Takes the body's next byte, and returns true once everything expected has been seen. */
    boolean accept(byte read);

    /** Returns true if the body matches. Called at its end, or after its first 64 KiB. */
    boolean atEnd();

    /** Searches the body for a plain text without storing the body. */
    final class Containing implements BodyMatcher {
        private final BodyPattern pattern;
        private int matched;

        Containing(BodyPattern pattern) {
            this.pattern = pattern;
        }

        @Override
        public boolean accept(byte read) {
            matched = pattern.next(matched, read);
            return pattern.complete(matched);
        }

        @Override
        public boolean atEnd() {
            return pattern.complete(matched);
        }
    }

    /** Stores the body, up to the limit, for the expectations that need all of it: a regex or JSON values. */
    final class Whole implements BodyMatcher {
        private static final int MAX_DEPTH = 64;
        private static final ObjectMapper JSON = new ObjectMapper(JsonFactory.builder()
                .streamReadConstraints(StreamReadConstraints.builder()
                        .maxNestingDepth(MAX_DEPTH)
                        .build())
                .build());

        private final HttpMatcher matcher;
        private final ByteArrayOutputStream seen = new ByteArrayOutputStream();

        Whole(HttpMatcher matcher) {
            this.matcher = matcher;
        }

        @Override
        public boolean accept(byte read) {
            seen.write(read);
            return false;
        }

        @Override
        public boolean atEnd() {
            String text = seen.toString(StandardCharsets.UTF_8);
            Pattern regex = matcher.regex;
            return matcher.expectation.body().map(text::contains).orElse(true)
                    && (regex == null || regex.matcher(text).find())
                    && (matcher.expectation.json().isEmpty() || hasValues());
        }

        private boolean hasValues() {
            try {
                JsonNode document = JSON.readTree(seen.toByteArray());
                for (Map.Entry<String, String> value :
                        matcher.expectation.json().entrySet()) {
                    JsonNode found = document.at(value.getKey());
                    if (!found.isValueNode() || !found.asText().equals(value.getValue())) {
                        return false;
                    }
                }
                return true;
            } catch (IOException noJson) {
                // A body that is not JSON lacks the expected values.
                return false;
            }
        }
    }
}
