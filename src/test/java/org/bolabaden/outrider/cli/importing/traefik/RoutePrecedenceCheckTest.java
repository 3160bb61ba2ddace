package org.bolabaden.outrider.cli.importing.traefik;

import static org.assertj.core.api.Assertions.assertThat;
import static org.bolabaden.outrider.cli.importing.SmallImports.CLOSED;
import static org.bolabaden.outrider.cli.importing.SmallImports.HTTPS;
import static org.bolabaden.outrider.cli.importing.SmallImports.PLAIN;
import static org.bolabaden.outrider.cli.importing.SmallImports.dynamic;
import static org.bolabaden.outrider.cli.importing.SmallImports.service;
import static org.bolabaden.outrider.cli.importing.SmallImports.traefik;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A service that gets requests of another router of Traefik is closed if that router may have refused them. */
class RoutePrecedenceCheckTest {
    private static final String SHOP = "shop: {rule: 'Host(`a.org`)', service: shop}";
    private static final String WILDCARD = "shop: {rule: 'HostRegexp(`^[^.]+[.]a[.]org$`)', service: shop}";
    private static final String MIDDLEWARES = "login: {basicAuth: {usersFile: staff}}, gzip: {compress: {}}";
    private static final String GETS = "it now gets requests such as ";

    private static String imported(String... routers) throws Exception {
        return traefik(HTTPS, dynamic(String.join(", ", routers), MIDDLEWARES));
    }

    private static String stream(String name, String keys) {
        return """
                tcp:
                  routers: {store: {rule: 'HostSNI(`%s`)', service: store, %s}}
                  services: {store: {loadBalancer: {servers: [{address: "10.8.0.3:27017"}]}}}
                """.formatted(name, keys);
    }

    @Test
    void aLongerPathWinsOverAHigherPriorityAndBothServicesSaySo() throws Exception {
        String text = imported(SHOP, "api: {rule: 'Host(`a.org`) && PathPrefix(`/api`)', service: api, priority: 1}");

        assertThat(service(text, "a.org_api")).contains(GETS + "a.org/api, which went to shop");
        assertThat(service(text, "a.org"))
                .contains("its Traefik router also matched requests such as a.org/api, which now go to api");
        assertThat(text).doesNotContain(CLOSED);
    }

    @Test
    void aLongerPathThatTakesRequestsFromALoginIsClosed() throws Exception {
        String text = imported(
                "shop: {rule: 'Host(`a.org`)', service: shop, middlewares: [login]}",
                "api: {rule: 'Host(`a.org`) && PathPrefix(`/api`)', service: api, priority: 1}");

        assertThat(service(text, "a.org_api")).contains("the access control that shop", CLOSED);
        assertThat(service(text, "a.org")).doesNotContain(CLOSED);
    }

    @ParameterizedTest
    @ValueSource(strings = {"Host(`a.org`) && Method(`POST`)", "Host(`a.org`)"})
    void aLostRouterToOtherServersClosesTheServiceThatGetsItsRequests(String rule) throws Exception {
        assertThat(service(imported(SHOP, "writes: {rule: '" + rule + "', service: api}"), "a.org"))
                .contains("applies to a.org/", CLOSED);
    }

    @Test
    void aLostRouterToTheSameServersIsNamedOnlyIfItHadOtherSettings() throws Exception {
        String writes = "writes: {rule: 'Host(`a.org`) && Method(`POST`)', service: shop, middlewares: [%s]}";

        assertThat(service(imported(SHOP, writes.formatted("")), "a.org")).doesNotContain(GETS, CLOSED);
        assertThat(service(imported(SHOP, writes.formatted("gzip")), "a.org"))
                .contains(GETS + "a.org/, which went to writes")
                .doesNotContain(CLOSED);
    }

    @Test
    void aLostRouterWithAHostExpressionClosesAWildcard() throws Exception {
        String admin = "admin: {rule: 'HostRegexp(`^(admin|root)[.]a[.]org$`)', service: api, priority: 100}";

        assertThat(service(imported(WILDCARD), "*.a.org")).doesNotContain(CLOSED);
        assertThat(service(imported(WILDCARD, admin), "*.a.org")).contains("the access control that admin", CLOSED);
    }

    @Test
    void aPrefixWithAFinalSlashRedirectsThePathWithoutIt() throws Exception {
        assertThat(imported("docs: {rule: 'Host(`a.org`) && PathPrefix(`/docs/`)', service: shop}"))
                .contains("paths: [/docs]", "redirects: {/docs: /docs/}", "its Traefik rule did not match /docs")
                .doesNotContain(CLOSED);
    }

    @Test
    void aHostPatternThatGetsWiderIsClosedAndNotRedirected() throws Exception {
        assertThat(imported(
                        "docs: {rule: 'HostRegexp(`^pr-[0-9]+[.]a[.]org$`) && PathPrefix(`/docs`)', service: shop}"))
                .contains(
                        "its exact rule; the service would get requests that the rule did not match, such as pr-*.a.org/docs",
                        CLOSED)
                .doesNotContain("redirects:");
    }

    @Test
    void aTcpRouterForANameWentBeforeAWildcard() throws Exception {
        String text = traefik(HTTPS, dynamic(WILDCARD, ""), stream("db.a.org", "tls: {passthrough: true}"));

        assertThat(service(text, "*.a.org")).contains(GETS + "db.a.org/, which went to store");
    }

    @Test
    void anHttpsRouterThatNamesTheHostWentBeforeATcpRouter() throws Exception {
        assertThat(traefik(HTTPS, dynamic(SHOP, ""), stream("a.org", "tls: {passthrough: true}")))
                .contains("a.org:", "store:")
                .doesNotContain(GETS, CLOSED);
    }

    @Test
    void aTcpRouterForAllNamesCameAfterHttpsRouters() throws Exception {
        String text = traefik(HTTPS, dynamic(WILDCARD, ""), stream("*", "tls: {passthrough: true}"));

        assertThat(service(text, "*.a.org")).doesNotContain(GETS, CLOSED);
    }

    @Test
    void aTcpRouterWithoutTlsWentBeforeEveryHttpRouter() throws Exception {
        String text = traefik(PLAIN, dynamic(SHOP, ""), stream("*", "entryPoints: [web]"));

        assertThat(service(text, "a.org")).contains(GETS + "a.org/, which went to store");
        assertThat(service(text, "store")).doesNotContain(GETS, CLOSED);
    }
}
