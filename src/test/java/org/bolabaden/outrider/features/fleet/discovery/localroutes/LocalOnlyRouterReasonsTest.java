package org.bolabaden.outrider.features.fleet.discovery.localroutes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.bolabaden.outrider.features.fleet.discovery.routes.TestRoutes.HERE;
import static org.bolabaden.outrider.features.fleet.discovery.services.SharedServicesFixture.WHOLE;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.bolabaden.outrider.core.config.DiscoveryRules;
import org.bolabaden.outrider.core.config.routes.CopyPolicy;
import org.bolabaden.outrider.core.config.values.NodeName;
import org.bolabaden.outrider.features.fleet.traefik.model.Configs;
import org.bolabaden.outrider.features.fleet.traefik.model.FileConfigParser;
import org.bolabaden.outrider.features.fleet.traefik.model.TraefikConfig;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Which services and TLS options keep a router local. */
class LocalOnlyRouterReasonsTest {
    private static final String MIDDLEWARES = """
            - {name: moved@docker, redirectScheme: {scheme: https}}
            - {name: squeeze@docker, compress: {}}
            """;

    private static Optional<String> whyLocalOnly(String routerKeys, TraefikConfig files) {
        TraefikConfig config = Configs.api(
                        "[{name: websecure, address: ':443'}]",
                        "[{name: app@docker, rule: '" + WHOLE + "', entryPoints: [websecure], " + routerKeys + "}]",
                        "[{name: app@docker, loadBalancer: {servers: [{url: 'http://app:8080'}]}}]",
                        MIDDLEWARES)
                .withTlsOptionsOf(files);
        return new LocalOnlyRouterReasons(HERE, DiscoveryRules.ALL, config)
                .ofRouter(config.http().routers().get("app@docker"));
    }

    private static Optional<String> whyLocalOnly(String routerKeys) {
        return whyLocalOnly(routerKeys, TraefikConfig.EMPTY);
    }

    private static Optional<String> withOptions(String name, String definition) {
        return whyLocalOnly(
                "service: app, tls: {options: " + name + "}",
                Configs.file("tls: {options: {" + name.replace("@file", "") + ": " + definition + "}}"));
    }

    @Test
    void aRouterThatTraefikHasDisabledStaysLocalOnly() {
        assertThat(whyLocalOnly("service: app, status: enabled")).isEmpty();
        assertThat(whyLocalOnly("service: app, status: disabled"))
                .hasValue("Traefik found an error in this router, and does not serve it");
    }

    @Test
    void aRouterThatOnlyRedirectsIsShared() {
        assertThat(whyLocalOnly("service: noop@internal, middlewares: [moved@docker]"))
                .isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"api@internal, moved@docker", "dashboard@internal, squeeze@docker", "noop@internal, squeeze@docker"})
    void anyOtherRouterToTraefikItselfStaysLocalOnly(String service, String middleware) {
        assertThat(whyLocalOnly("service: " + service + ", middlewares: [" + middleware + "]"))
                .hasValue("it leads to Traefik's own service " + service);
    }

    @ParameterizedTest
    @CsvSource({
        "mtls@file, RequireAndVerifyClientCert",
        "mtls@file, VerifyClientCertIfGiven",
        "mtls@file, RequestClientCert",
        "default, RequireAndVerifyClientCert",
        "default, RequireAnyClientCert"
    })
    void tlsOptionsThatAskForAClientCertificateKeepTheRouterLocalOnly(String name, String type) {
        assertThat(withOptions(name, "{clientAuth: {clientAuthType: " + type + "}}"))
                .hasValue(
                        "its TLS options " + name + " ask for a client certificate, which another node cannot pass on");
    }

    @ParameterizedTest
    @ValueSource(strings = {"RequestClientCert", "VerifyClientCertIfGiven"})
    void defaultOptionsThatOnlyOfferToTakeACertificateDoNot(String type) {
        assertThat(withOptions("default", "{clientAuth: {clientAuthType: " + type + "}}"))
                .isEmpty();
    }

    @Test
    void tlsOptionsWithoutAClientCertificateAreShared() {
        assertThat(withOptions("modern@file", "{minVersion: VersionTLS13}")).isEmpty();
    }

    @Test
    void tlsOptionsWithAnUnknownKeyKeepTheRouterLocalOnly() {
        assertThat(withOptions("modern@file", "{minVersion: VersionTLS13, novelty: strict}")
                        .orElseThrow())
                .startsWith("its TLS options modern@file have a key that Outrider does not know")
                .contains("novelty");
    }

    @Test
    void tlsOptionsThatNoFileShowsKeepTheRouterLocalOnly() {
        assertThat(whyLocalOnly("service: app, tls: {options: mtls@file}").orElseThrow())
                .startsWith("its TLS options mtls@file are not defined in");
    }

    @ParameterizedTest
    @CsvSource({"printer.example.org,outrider.copies=this-node-only", "nas.example.org,discovery.names"})
    void aHostThatStaysOnItsNodeNamesWhatKeepsIt(String host, String blamed) {
        DiscoveryRules rules = new DiscoveryRules(
                List.of("!nas.example.org", "!printer.example.org"),
                List.of(),
                DiscoveryRules.ALL.schedule(),
                Map.of(),
                Map.of("printer.example.org", CopyPolicy.THIS_NODE_ONLY));

        assertThat(new LocalOnlyRouterReasons(
                                new NodeName("alder"), rules, FileConfigParser.read("none.yaml", "http: {}"))
                        .ofHost(host))
                .get()
                .asString()
                .contains(blamed);
    }
}
