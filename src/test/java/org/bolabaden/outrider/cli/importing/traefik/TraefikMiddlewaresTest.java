package org.bolabaden.outrider.cli.importing.traefik;

import static org.assertj.core.api.Assertions.assertThat;
import static org.bolabaden.outrider.cli.importing.SmallImports.CLOSED;
import static org.bolabaden.outrider.cli.importing.SmallImports.COMMENT;
import static org.bolabaden.outrider.cli.importing.SmallImports.HTTPS;
import static org.bolabaden.outrider.cli.importing.SmallImports.dynamic;
import static org.bolabaden.outrider.cli.importing.SmallImports.service;
import static org.bolabaden.outrider.cli.importing.SmallImports.traefik;

import java.util.StringJoiner;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A middleware of Traefik becomes keys of services.yaml that let no more clients in, or closes its service. */
class TraefikMiddlewaresTest {
    private static final String OFFICE = "ipAllowList: {sourceRange: [10.8.0.0/24]}";
    private static final String ASK = "forwardAuth: {address: 'http://10.8.0.9:9091/'}";
    private static final String API = "Host(`a.org`) && PathPrefix(`/api`)";
    private static final String BOTH_HOSTS = "Host(`a.org`) || Host(`www.a.org`)";

    /** Imports a router with that rule and these middlewares, which are called m0, m1 and so on. */
    private static String routed(String rule, String... middlewares) throws Exception {
        StringJoiner names = new StringJoiner(", ");
        StringJoiner definitions = new StringJoiner(", ");
        for (int at = 0; at < middlewares.length; at++) {
            names.add("m" + at);
            definitions.add("m" + at + ": {" + middlewares[at] + "}");
        }
        String router = "shop: {rule: '" + rule + "', service: shop, middlewares: [" + names + "]}";
        return traefik(HTTPS, dynamic(router, definitions.toString()));
    }

    private static String behind(String... middlewares) throws Exception {
        return service(routed("Host(`a.org`)", middlewares), "a.org");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "ipAllowList: {sourceRange: [10.8.0.0/24], ipStrategy: {depth: 1}} | ipStrategy",
                "basicAuth: {usersFile: staff, headerField: X-User} | headerField",
                "rateLimit: {average: 5, sourceCriterion: {requestHost: true}} | sourceCriterion"
            })
    void aSettingWithoutAKeyClosesTheService(String middleware, String setting) throws Exception {
        assertThat(behind(middleware)).contains(setting + " of the middleware m0", CLOSED);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "ipAllowList: {sourceRange: [10.8.0.0/24], rejectStatusCode: 404} | rejectStatusCode",
                "forwardAuth: {address: 'http://10.8.0.9/', preserveLocationHeader: true} | preserveLocationHeader",
                "retry: {attempts: 2, timeout: 5s} | timeout",
                "compress: {minResponseBodyBytes: 100} | minResponseBodyBytes",
                "buffering: {retryExpression: IsNetworkError()} | retryExpression"
            })
    void aSettingThatKeepsNoClientOutIsOnlyNamed(String middleware, String setting) throws Exception {
        assertThat(behind(middleware))
                .contains("left out: " + setting + " of m0")
                .doesNotContain(CLOSED);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "basicAuth: {usersFile: staff, realm: Staff}",
                "buffering: {memRequestBodyBytes: 100}",
                "redirectScheme: {scheme: https, port: '443'}",
                "rateLimit: {average: 0}",
                "rateLimit: {average: 0, period: 500ms}"
            })
    void aSettingThatChangesNothingNeedsNoComment(String middleware) throws Exception {
        assertThat(behind(middleware)).doesNotContain(COMMENT, "rate_limit", "max_body", CLOSED);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "ipAllowList: {sourceRange: []}",
                "redirectScheme: {scheme: http}",
                "redirectScheme: {scheme: https, port: '8443'}",
                "rateLimit: {average: 5, period: 500ms}",
                "rateLimit: {average: 5, period: 1900ms}",
                "rateLimit: {average: 5, period: 1.9}",
                "rateLimit: {average: 0.5}",
                "buffering: {maxRequestBodyBytes: 10MB}",
                "buffering: {maxRequestBodyBytes: 999}",
                "forwardAuth: {address: 'http://ann:hunter2@10.8.0.9/'}"
            })
    void aMiddlewareThatItsKeyCannotExpressClosesTheService(String middleware) throws Exception {
        assertThat(behind(middleware))
                .contains("could not be imported: the middleware m0 (", CLOSED)
                .doesNotContain("rate_limit", "max_body", "forward_auth", "hunter2");
    }

    @Test
    void aSecondAddressListClosesTheService() throws Exception {
        assertThat(behind(OFFICE, "ipAllowList: {sourceRange: [10.8.0.1/32]}"))
                .contains("the middleware m1 (ipallowlist)", CLOSED);
    }

    @Test
    void aCommentSaysIfTheAccessRulesRunInAnotherOrderNow() throws Exception {
        assertThat(behind(ASK, OFFICE)).contains("the order of its middlewares").doesNotContain(CLOSED);
        assertThat(behind(OFFICE, ASK)).doesNotContain("the order of its middlewares", CLOSED);
    }

    @Test
    void aLoginServerThatSawAChangedRequestClosesTheService() throws Exception {
        String header = "headers: {customRequestHeaders: {X-Role: guest}}";

        assertThat(behind(header, ASK))
                .contains("in which m1 authenticates the request after other middlewares", CLOSED);
        assertThat(behind(ASK, header)).doesNotContain(CLOSED);
    }

    @Test
    void aRateLimitKeepsItsAverageAndMakesRoomForItsBurst() throws Exception {
        assertThat(behind("rateLimit: {average: 10, burst: 20}"))
                .contains("rate_limit: \"20/2s\"")
                .doesNotContain(COMMENT);
        assertThat(behind("rateLimit: {average: 10, burst: 25, period: 1m}"))
                .contains("rate_limit: \"30/180s\"", "a burst of 30 requests instead of 25")
                .doesNotContain(CLOSED);
    }

    @ParameterizedTest
    @CsvSource({"1000, 1kB", "1999, 1kB", "2000000, 2MB"})
    void aBodyLimitIsRoundedDown(int bytes, String limit) throws Exception {
        assertThat(behind("buffering: {maxRequestBodyBytes: " + bytes + "}"))
                .contains("max_body: \"" + limit + "\"")
                .doesNotContain(CLOSED);
    }

    @ParameterizedTest
    @ValueSource(strings = {"[/api]", "[/other, /api]", "[/api], forceSlash: false"})
    void strippingTheRoutersOwnPathBecomesStripPath(String prefixes) throws Exception {
        assertThat(routed(API, "stripPrefix: {prefixes: " + prefixes + "}"))
                .contains("strip_path: true")
                .doesNotContain(CLOSED);
    }

    @ParameterizedTest
    @ValueSource(strings = {"[/other]", "[/api/v1, /api]", "[/a, /api]"})
    void strippingAnyOtherPrefixClosesTheService(String prefixes) throws Exception {
        assertThat(routed(API, "stripPrefix: {prefixes: " + prefixes + "}"))
                .contains("the middleware m0 (stripprefix)", CLOSED)
                .doesNotContain("strip_path");
    }

    @Test
    void aRedirectOfAnAliasIsKept() throws Exception {
        assertThat(routed(BOTH_HOSTS, redirect("www.a.org", "a.org")))
                .contains("redirects: {www.a.org: \"https://a.org\"}")
                .doesNotContain(CLOSED);
    }

    @Test
    void aRedirectOfTheServicesOwnHostClosesIt() throws Exception {
        assertThat(routed(BOTH_HOSTS, redirect("a.org", "www.a.org")))
                .contains("the middleware m0 (redirectregex)", CLOSED)
                .doesNotContain("redirects:");
    }

    @Test
    void anErrorPageInLabelsIsOnlyNamed() throws Exception {
        String compose = """
                services:
                  shop:
                    image: shop
                    ports: ["8080:80"]
                    labels:
                      - traefik.http.routers.shop.rule=Host(`a.org`)
                      - traefik.http.routers.shop.middlewares=pages
                      - traefik.http.middlewares.pages.errors.status=500
                """;

        assertThat(service(traefik(HTTPS, compose), "a.org"))
                .contains("left out: pages; define this middleware in")
                .doesNotContain(CLOSED);
    }

    private static String redirect(String from, String to) {
        return "redirectRegex: {regex: '^https?://" + from + "/(.*)', replacement: 'https://" + to + "/${1}'}";
    }
}
