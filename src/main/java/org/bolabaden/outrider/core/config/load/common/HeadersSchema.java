package org.bolabaden.outrider.core.config.load.common;

import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.bolabaden.outrider.core.config.checks.ExpectedHeaderValue;
import org.bolabaden.outrider.core.config.checks.Regex;
import org.bolabaden.outrider.core.config.yaml.DictionarySchema;
import org.bolabaden.outrider.core.config.yaml.ScalarSchema;
import org.bolabaden.outrider.core.config.yaml.Schema;
import org.bolabaden.outrider.core.config.yaml.YamlNode.Scalar;

/** Describes mappings in a check's request and expectation whose keys the user chooses. */
public final class HeadersSchema {
    public static final String NAME = "[A-Za-z0-9-]{1,64}";
    private static final Set<String> OURS = Set.of("host", "connection", "content-length", "transfer-encoding");
    private static final ScalarSchema<String> SENT_NAME = ScalarSchemas.matching(
                    "the name of a header to send",
                    "1 to 64 letters, digits and hyphens, and not Host (see 'host'), Connection, Content-Length or Transfer-Encoding",
                    NAME)
            .onlyIf(name -> !OURS.contains(name.toLowerCase(Locale.ROOT)));
    private static final ScalarSchema<String> SENT = ScalarSchemas.matching(
                    "the value of a header", "up to 1024 visible ASCII characters and spaces", "[\\x20-\\x7e]{0,1024}")
            // Variables are not expanded, so the value would be sent literally, as a credential that does not exist.
            .onlyIf(value -> !value.contains("${"))
            .neverShown();
    private static final ScalarSchema<ExpectedHeaderValue> EXPECTED = ScalarSchemas.text(
                    "a header value to match",
                    "a text of 1 to 1024 characters, or a tilde and an RE2 expression",
                    Regex.MAX_LENGTH)
            .map(ExpectedHeaderValue::parse)
            .neverShown();
    private static final ScalarSchema<String> VALUE = new ScalarSchema<>(
            "a value of a JSON document",
            "a text, a number, true or false",
            Set.of(Scalar.Type.TEXT, Scalar.Type.WHOLE_NUMBER, Scalar.Type.NUMBER, Scalar.Type.TRUTH),
            Optional::of,
            schema -> schema.putArray("type").add("string").add("number").add("boolean"),
            ScalarSchema.Repeated.NONE);

    public static final Schema<Map<String, String>> SENT_ONES =
            byName(new DictionarySchema<>(SENT_NAME, SENT, "a mapping of header names to values"));
    public static final Schema<Map<String, ExpectedHeaderValue>> EXPECTED_ONES = byName(new DictionarySchema<>(
            ScalarSchemas.matching("the name of a header", "1 to 64 letters, digits and hyphens", NAME),
            EXPECTED,
            "a mapping of header names to values"));
    public static final Schema<Map<String, String>> JSON = byName(new DictionarySchema<>(
            ScalarSchemas.matching(
                    "a JSON pointer", "a pointer such as /status or /checks/0/ok", "(?:/[^/]{0,128}){1,16}"),
            VALUE,
            "a mapping of JSON pointers to values, such as {/status: UP}"));

    private HeadersSchema() {}

    /** Turns a table's rows into a map by name. If a name is repeated, the last row wins. */
    public static <V> Schema<Map<String, V>> byName(DictionarySchema<String, V> table) {
        return table.then((rows, cursor) -> {
            Map<String, V> all = new LinkedHashMap<>();
            rows.value().forEach(row -> all.put(row.name().value(), row.value()));
            return Optional.of(all);
        });
    }
}
