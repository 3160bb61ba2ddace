package org.bolabaden.outrider.cli.importing.traefik;

import static org.assertj.core.api.Assertions.assertThat;
import static org.bolabaden.outrider.cli.importing.SmallImports.CLOSED;
import static org.bolabaden.outrider.cli.importing.SmallImports.HTTPS;
import static org.bolabaden.outrider.cli.importing.SmallImports.PLAIN;
import static org.bolabaden.outrider.cli.importing.SmallImports.dynamic;
import static org.bolabaden.outrider.cli.importing.SmallImports.service;
import static org.bolabaden.outrider.cli.importing.SmallImports.traefik;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;
import org.bolabaden.outrider.cli.importing.ServiceImporter;
import org.bolabaden.outrider.cli.importing.TraefikOriginal;
import org.bolabaden.outrider.cli.importing.draft.ImportedRegistryWriter;
import org.bolabaden.outrider.core.config.Registry;
import org.junit.jupiter.api.Test;

/** The settings of a router and of what it leads to that leave it out, close its service, or get a comment. */
class TraefikRoutersTest {
    private static final String LOGIN = "login: {basicAuth: {usersFile: staff}}";

    @Test
    void aChildRouterIsLeftOut() throws Exception {
        assertThat(traefik(HTTPS, dynamic("shop: {rule: 'Host(`a.org`)', service: shop, parentRefs: [gate]}", "")))
                .contains("it gets requests through its parent routers")
                .doesNotContain("backends:");
    }

    @Test
    void aRouterThatTraefikHasDisabledIsLeftOut() throws Exception {
        JsonNode api = TraefikOriginal.YAML.readTree("""
                entrypoints: [{name: web, address: ":80"}]
                http/routers: [{name: shop@file, rule: "Host(`a.org`)", service: shop, entryPoints: [web], status: disabled}]
                http/services: [{name: shop@file, loadBalancer: {servers: [{url: "http://10.8.0.1:80"}]}}]
                """);
        RunningTraefikConfig running =
                RunningTraefikConfig.read(path -> api.path(path).valueStream().toList());

        assertThat(ImportedRegistryWriter.of(
                        new ServiceImporter("node1", running).ofContainers(List.of()), Registry.EMPTY))
                .contains("Traefik has disabled it")
                .doesNotContain("backends:");
    }

    @Test
    void theTimeoutsOfARouterAreOnlyNamed() throws Exception {
        String router = "shop: {rule: 'Host(`a.org`)', service: shop, respondingTimeouts: {readTimeout: 5s}}";

        assertThat(traefik(HTTPS, dynamic(router, "")))
                .contains("left out: respondingTimeouts")
                .doesNotContain(CLOSED);
    }

    @Test
    void aLoginBeforeOnlySomeOfItsServersClosesTheService() throws Exception {
        String services = """
                http:
                  services:
                    both: {weighted: {services: [{name: shop}, {name: guarded}]}}
                    guarded: {middlewares: [login], loadBalancer: {servers: [{url: "http://10.8.0.3:80"}]}}
                """;

        assertThat(traefik(HTTPS, dynamic("shop: {rule: 'Host(`a.org`)', service: both}", LOGIN), services))
                .contains("middlewares that apply to only some of the router's Traefik services", CLOSED);
    }

    @Test
    void anUnknownKeyInTheFileOfAMiddlewareClosesOnlyTheServicesThatUseIt() throws Exception {
        String routers = "shop: {rule: 'Host(`a.org`)', service: shop, middlewares: [login]},"
                + " api: {rule: 'Host(`b.org`)', service: api}";
        String text = traefik(HTTPS, dynamic(routers, ""), "http: {frobnicate: 1, middlewares: {" + LOGIN + "}}");

        assertThat(service(text, "a.org")).contains("the unknown key http.frobnicate", CLOSED);
        assertThat(service(text, "b.org")).doesNotContain(CLOSED);
    }

    @Test
    void tlsOptionsAreKeptForANameAndCloseAWildcard() throws Exception {
        String routers = "shop: {rule: 'Host(`b.org`)', service: shop, tls: {options: strict}},"
                + " api: {rule: 'HostRegexp(`^[^.]+[.]a[.]org$`)', service: api, tls: {options: strict}}";
        String text = traefik(HTTPS, dynamic(routers, ""));

        assertThat(service(text, "b.org")).contains("https: {options: strict@file}");
        assertThat(service(text, "*.a.org")).contains("could not be imported: its TLS options strict", CLOSED);
    }

    @Test
    void aPathThatWasSentToHttpsClosesThePlainServiceAroundIt() throws Exception {
        String routers = "shop: {rule: 'Host(`a.org`)', service: shop},"
                + " admin: {rule: 'Host(`a.org`) && PathPrefix(`/admin`)', service: shop, middlewares: [secure]}";

        assertThat(service(traefik(PLAIN, dynamic(routers, "secure: {redirectScheme: {scheme: https}}")), "a.org"))
                .containsSubsequence("the access control that admin", "applies to a.org/admin", CLOSED);
    }
}
