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

/** What a service takes over from the entry point of its router, and which of its settings close the service. */
class TraefikEntryPointsTest {
    private static final String SHOP = "shop: {rule: 'Host(`a.org`)', service: shop, %s}";
    private static final String ACCESS_RULES = "office: {ipAllowList: {sourceRange: [10.8.0.0/24]}},"
            + " ask: {forwardAuth: {address: 'http://10.8.0.9:9091/'}}, login: {basicAuth: {usersFile: staff}}";
    private static final String BALANCER = "proxyProtocol: {trustedIPs: [10.8.0.7]}";

    private static String at(String ofEntryPoint, String ofRouter) throws Exception {
        String entryPoint = "websecure: {address: ':443', " + ofEntryPoint + "}";
        return service(traefik(entryPoint, dynamic(SHOP.formatted(ofRouter), ACCESS_RULES)), "a.org");
    }

    @Test
    void trustInForwardedHeadersIsOnlyNamed() throws Exception {
        assertThat(at("forwardedHeaders: {trustedIPs: [10.8.0.7]}", "tls: {}"))
                .contains("left out: forwardedHeaders.trustedIPs of the entry point websecure")
                .doesNotContain(CLOSED);
    }

    @ParameterizedTest
    @ValueSource(strings = {"office", "ask"})
    void theProxyProtocolClosesAServiceThatMayGoByTheClientsAddress(String accessRule) throws Exception {
        assertThat(at(BALANCER, "tls: {}, middlewares: [" + accessRule + "]"))
                .contains("could not be imported: proxyProtocol.trustedIPs of the entry point websecure", CLOSED);
    }

    @Test
    void theProxyProtocolIsOnlyNamedForAnyOtherService() throws Exception {
        assertThat(at(BALANCER, "tls: {}, middlewares: [login]"))
                .contains("left out: proxyProtocol.trustedIPs of the entry point websecure")
                .doesNotContain(CLOSED);
    }

    @Test
    void aRefusalOfEncodedCharactersClosesTheService() throws Exception {
        String slash = "http: {encodedCharacters: {allowEncodedHash: true, allowEncodedSlash: %s}}";

        assertThat(at(slash.formatted(false), "tls: {}")).contains("http.encodedCharacters of the entry point", CLOSED);
        assertThat(at(slash.formatted(true), "tls: {}")).doesNotContain(CLOSED);
    }

    @Test
    void aRedirectionThatRoutersMayOverrideClosesTheService() throws Exception {
        String web = "web: {address: ':80', http: {redirections: {entryPoint: {to: ':443', priority: 1}}}}";

        assertThat(traefik(web, dynamic(SHOP.formatted("entryPoints: [web]"), "")))
                .contains("the 'priority' in http.redirections of the entry point web", CLOSED);
    }

    @Test
    void aSettingInTwoSpellingsClosesTheService() throws Exception {
        assertThat(at("http: {tls: {}}, HTTP: {middlewares: [login@file]}", "tls: {}"))
                .contains("HTTP of the entry point websecure", CLOSED);
    }

    @Test
    void onlyARouterWithoutTlsSettingsGetsThoseOfTheEntryPoint() throws Exception {
        String defaults = "http: {tls: {certResolver: usual}}";

        assertThat(at(defaults, "priority: 1")).contains("https: {resolver: usual}");
        assertThat(at(defaults, "tls: {certResolver: own}")).contains("https: {resolver: own}");
        assertThat(at(defaults, "tls: {}")).doesNotContain("resolver");
    }

    @Test
    void aLostEntryPointIsNamedUnlessItIsTlsAtPort80() throws Exception {
        String entryPoints = HTTPS + ", " + PLAIN + ", inner: {address: ':8443'}";

        assertThat(traefik(entryPoints, dynamic(SHOP.formatted("tls: {}"), "")))
                .contains("left out: the entry point inner (:8443)")
                .doesNotContain("the entry point web", CLOSED);
    }
}
