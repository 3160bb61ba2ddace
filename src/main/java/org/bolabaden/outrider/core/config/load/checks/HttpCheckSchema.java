package org.bolabaden.outrider.core.config.load.checks;

import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.bolabaden.outrider.core.config.checks.HealthCheckDefinition;
import org.bolabaden.outrider.core.config.checks.HttpStatusRanges;
import org.bolabaden.outrider.core.config.checks.HttpVersion;
import org.bolabaden.outrider.core.config.load.common.HeadersSchema;
import org.bolabaden.outrider.core.config.load.common.ScalarSchemas;
import org.bolabaden.outrider.core.config.yaml.DecodedValuesByKey;
import org.bolabaden.outrider.core.config.yaml.Key;

/** Describes the keys of an HTTP check. */
final class HttpCheckSchema implements CheckKind {
    private static final Key<String> PATH = Key.optional(
                    "path",
                    // Allows the characters of RFC 3986, and none that a proxy's configuration would take for quoting
                    // or a comment.
                    ScalarSchemas.matching(
                            "a request path",
                            "a path such as /_healthz, at most 1024 characters of a URL",
                            "/[A-Za-z0-9._~!$&'()*+,;=:@%/?-]{0,1023}"),
                    "The request path, with its query string.")
            .byDefault("/");
    private static final Key<String> METHOD = Key.optional(
            "method",
            ScalarSchemas.matching("an HTTP method", "a word such as GET or HEAD", "[A-Z]{1,16}"),
            "GET",
            "The HTTP method.");
    static final Key<String> HOST = Key.optional(
            "host",
            ScalarSchemas.HOST,
            "The Host header and TLS server name. Default: the service's name, or the host of the backend's url.");
    private static final Key<Map<String, String>> HEADERS = Key.optional(
            "headers", HeadersSchema.SENT_ONES, "More request headers, such as {Authorization: \"Bearer …\"}.");
    private static final Key<Boolean> FOLLOW = ScalarSchemas.flag(
            "follow_redirects", false, "Follow redirects to other paths of the backend, five at most.");
    private static final Key<HttpVersion> VERSION = Key.optional(
                    "http_version",
                    ScalarSchemas.word("a version of HTTP", List.of(HttpVersion.values()), HttpVersion::word),
                    "The HTTP version. Without TLS, 2 means h2c with prior knowledge.")
            .byDefault(HttpVersion.HTTP_1_1, HttpVersion.HTTP_1_1.word());

    @Override
    public String word() {
        return "http";
    }

    @Override
    public List<Key<?>> keys() {
        return List.of(PATH, METHOD, HOST, HEADERS, FOLLOW, ExpectedResponseSchema.KEY, VERSION, TlsOptionsSchema.TLS);
    }

    @Override
    public boolean takes(Key<?> key, Object value) {
        return CheckKind.super.takes(key, value)
                && !(value instanceof ExpectedResponseSchema.Expected expected
                        && expected.http().isEmpty());
    }

    @Override
    public HealthCheckDefinition build(HealthCheckDefinition.Common common, DecodedValuesByKey own) {
        boolean isWritten = Stream.of(PATH, METHOD, HEADERS, FOLLOW, ExpectedResponseSchema.KEY)
                .anyMatch(own::has);
        return new HealthCheckDefinition.Http(
                common,
                new HealthCheckDefinition.Http.Request(
                        own.value(METHOD),
                        own.value(PATH),
                        own.get(HOST),
                        own.get(HEADERS).orElse(Map.of()),
                        own.value(FOLLOW)),
                ExpectedResponseSchema.overHttp(
                        own, isWritten ? HttpStatusRanges.DEFAULT : HttpStatusRanges.ANY_RESPONSE),
                own.get(TlsOptionsSchema.TLS),
                own.value(VERSION));
    }
}
