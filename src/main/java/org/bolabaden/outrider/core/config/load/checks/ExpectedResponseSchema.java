package org.bolabaden.outrider.core.config.load.checks;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.bolabaden.outrider.core.config.checks.EscapedBytes;
import org.bolabaden.outrider.core.config.checks.ExpectedHeaderValue;
import org.bolabaden.outrider.core.config.checks.HealthCheckDefinition;
import org.bolabaden.outrider.core.config.checks.HttpStatusRanges;
import org.bolabaden.outrider.core.config.checks.Regex;
import org.bolabaden.outrider.core.config.checks.TcpExpectation;
import org.bolabaden.outrider.core.config.load.common.HeadersSchema;
import org.bolabaden.outrider.core.config.load.common.ScalarSchemas;
import org.bolabaden.outrider.core.config.yaml.DecodedValuesByKey;
import org.bolabaden.outrider.core.config.yaml.FixedKeyMappingSchema;
import org.bolabaden.outrider.core.config.yaml.InheritableSetting;
import org.bolabaden.outrider.core.config.yaml.Key;
import org.bolabaden.outrider.core.config.yaml.ListSchema;
import org.bolabaden.outrider.core.config.yaml.ScalarSchema;
import org.bolabaden.outrider.core.config.yaml.Schema;
import org.bolabaden.outrider.core.config.yaml.ShorthandSchema;
import org.bolabaden.outrider.core.config.yaml.ValueWithPosition;
import org.bolabaden.outrider.core.config.yaml.YamlDecodeCursor;
import org.bolabaden.outrider.core.config.yaml.YamlNode;
import org.bolabaden.outrider.core.config.yaml.YamlNode.Scalar;

/** Describes {@code expect:}, which is a mapping for checks over HTTP and a text for those over TCP. */
final class ExpectedResponseSchema {
    /** What an error message says is expected of a key whose text stands for bytes. */
    static final String BYTES = "a text of 1 to " + EscapedBytes.MAX_LENGTH
            + " bytes, with \\r, \\n, \\t, \\\\ and \\xHH for special bytes";

    private static final HttpStatusCodesSchema CODES = new HttpStatusCodesSchema();
    private static final Key<HttpStatusRanges> STATUS = Key.optional(
            "status",
            CODES,
            HttpStatusRanges.DEFAULT,
            "The status codes that pass. If the check sets no request option (such as path) and no expect,"
                    + " the default is 200-499.");
    private static final Key<String> BODY = Key.optional(
            "body",
            ScalarSchemas.text("an expected body", "text of 1 to 1024 characters", 1024),
            "A text that the first 64 KiB of the body contain.");
    private static final Key<Regex> BODY_REGEX = Key.optional(
            "body_regex",
            ScalarSchemas.text(
                            "a regular expression",
                            "an RE2 expression of 1 to " + Regex.MAX_LENGTH + " characters",
                            Regex.MAX_LENGTH)
                    .map(Regex::new),
            "An RE2 expression that matches somewhere in the first 64 KiB of the body.");
    private static final Key<Map<String, ExpectedHeaderValue>> HEADERS = Key.optional(
            "headers",
            HeadersSchema.EXPECTED_ONES,
            "Required response headers: the exact value, or ~ and an RE2 expression.");
    private static final Key<Map<String, String>> JSON = Key.optional(
            "json", HeadersSchema.JSON, "Values in a JSON body of at most 64 KiB, by JSON pointer: {/status: UP}.");
    private static final Key<Map<String, ExpectedHeaderValue>> IDENTITY = Key.optional(
            "identity",
            HeadersSchema.EXPECTED_ONES,
            "Headers that identify the service. If they differ, the check fails as wrong_service.");

    /**
     * The decoded value of {@code expect:}. {@code 200} is a status for an HTTP check, and a text for a TCP check.
     *
     * @param http the keys of the mapping; empty if the value does not fit an HTTP check
     * @param tcp the expected text; empty if the value does not fit a TCP check
     */
    record Expected(Optional<DecodedValuesByKey> http, Optional<TcpExpectation> tcp) implements InheritableSetting {
        @Override
        public Object over(Object far) {
            return far instanceof Expected other
                    ? new Expected(
                            http.map(near -> other.http
                                            .orElse(DecodedValuesByKey.NONE)
                                            .under(near))
                                    .or(other::http),
                            tcp.or(other::tcp))
                    : this;
        }
    }

    private static final ScalarSchema<Expected> SHORTHAND = ScalarSchema.text(
                    "a text to expect",
                    BYTES + ", or a tilde and an RE2 expression",
                    TcpExpectation::parse,
                    schema -> schema.put("minLength", 1).put("maxLength", 4 * EscapedBytes.MAX_LENGTH))
            .neverShown()
            .map(text -> new Expected(Optional.empty(), Optional.of(text)));
    private static final FixedKeyMappingSchema<Expected> IN_FULL = FixedKeyMappingSchema.of(
            "a mapping such as {status: 200, body: ok}",
            List.of(STATUS, BODY, BODY_REGEX, HEADERS, JSON, IDENTITY),
            mapping -> new Expected(Optional.of(mapping), Optional.empty()));
    private static final Schema<Expected> EITHER =
            new ShorthandSchema<>(SHORTHAND, IN_FULL).then((written, cursor) -> Optional.of(withStatus(written)));

    /** Accepts a mapping, a single value, or for HTTP a list of status codes. */
    private static final Schema<Expected> ANY = new Schema<>() {
        @Override
        public Optional<Expected> decode(YamlNode value, YamlDecodeCursor cursor) {
            return value instanceof YamlNode.Sequence
                    ? CODES.located().decode(value, cursor).map(codes -> status(codes, Optional.empty()))
                    : EITHER.decode(value, cursor);
        }

        @Override
        public ObjectNode jsonSchema() {
            ObjectNode schema = EITHER.jsonSchema();
            CODES.jsonSchema().withArray("anyOf").forEach(schema.withArray("anyOf")::add);
            return schema;
        }

        @Override
        public String expected() {
            return EITHER.expected();
        }
    };

    static final Key<Expected> KEY = Key.optional(
            "expect",
            ANY,
            "What the answer must be. http: the keys below, or the status alone (200). tcp: a text, or ~ and an RE2"
                    + " expression.");

    private ExpectedResponseSchema() {}

    private static Expected status(ValueWithPosition<HttpStatusRanges> codes, Optional<TcpExpectation> text) {
        return new Expected(Optional.of(DecodedValuesByKey.of(STATUS, codes)), text);
    }

    /** If the expected text also parses as status codes, adds those for an HTTP check. */
    private static Expected withStatus(ValueWithPosition<Expected> written) {
        if (written.value().tcp().orElse(null) instanceof TcpExpectation.Containing plain) {
            try {
                HttpStatusRanges codes = HttpStatusRanges.parse(plain.octets().latin1());
                return status(
                        new ValueWithPosition<>(codes, written.position(), written.path()),
                        written.value().tcp());
            } catch (IllegalArgumentException noCodes) {
                return written.value();
            }
        }
        return written.value();
    }

    /**
     * Returns what the response to an HTTP check must have.
     *
     * @param usual the status codes that pass if none are configured
     */
    static HealthCheckDefinition.Http.Expectation overHttp(DecodedValuesByKey check, HttpStatusRanges usual) {
        DecodedValuesByKey expected = check.get(KEY).flatMap(Expected::http).orElse(DecodedValuesByKey.NONE);
        return new HealthCheckDefinition.Http.Expectation(
                expected.get(STATUS).orElse(usual),
                expected.get(BODY),
                expected.get(BODY_REGEX),
                expected.get(HEADERS).orElse(Map.of()),
                expected.get(JSON).orElse(Map.of()),
                expected.get(IDENTITY).orElse(Map.of()));
    }

    /** Status codes: one ({@code 200}), a text of codes and ranges ({@code "200,301-308"}), or a list of both. */
    static final class HttpStatusCodesSchema implements Schema<HttpStatusRanges> {
        private static final String WORDS = "status codes from 100 to 599 such as 200, \"200-399\" or [200, 204]";
        private static final String CODE = "[1-5][0-9]{2}";
        private static final String PART = " *" + CODE + " *(?:- *" + CODE + " *)?";
        private static final ScalarSchema<HttpStatusRanges> ONE = new ScalarSchema<>(
                "a status code or range",
                WORDS,
                Set.of(Scalar.Type.TEXT, Scalar.Type.WHOLE_NUMBER),
                text -> Optional.of(HttpStatusRanges.parse(text)),
                schema -> {
                    ArrayNode any = schema.putArray("anyOf");
                    any.addObject().put("type", "integer").put("minimum", 100).put("maximum", 599);
                    any.addObject().put("type", "string").put("pattern", "^" + PART + "(?:," + PART + ")*$");
                },
                ScalarSchema.Repeated.AMOUNTS);
        private static final ListSchema<HttpStatusRanges> SEVERAL = new ListSchema<>(ONE, 1, WORDS);

        @Override
        public Optional<HttpStatusRanges> decode(YamlNode value, YamlDecodeCursor cursor) {
            if (!(value instanceof YamlNode.Sequence)) {
                return ONE.decode(value, cursor);
            }
            List<HttpStatusRanges.Range> all = new ArrayList<>();
            SEVERAL.decode(value, cursor).ifPresent(sets -> sets.forEach(set -> all.addAll(set.ranges())));
            return all.isEmpty() ? Optional.empty() : Optional.of(new HttpStatusRanges(all));
        }

        @Override
        public ObjectNode jsonSchema() {
            ObjectNode node = ONE.jsonSchema();
            node.withArray("anyOf").add(SEVERAL.jsonSchema());
            return JsonNodeFactory.instance.objectNode().setAll(node);
        }

        @Override
        public String expected() {
            return WORDS;
        }
    }
}
