package org.bolabaden.outrider.features.fleet.discovery.localroutes;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.URI;
import org.bolabaden.outrider.core.config.DiscoveryRules;
import org.bolabaden.outrider.core.config.routes.EntryPointScheme;
import org.bolabaden.outrider.core.config.settings.NodeSettings;
import org.bolabaden.outrider.features.fleet.discovery.routes.TestRoutes;
import org.bolabaden.outrider.features.fleet.traefik.model.FileConfigParser;
import org.bolabaden.outrider.features.fleet.traefik.model.TraefikConfig;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A route is shared with the TLS options that its Traefik really uses, which are not always the written ones. */
class ConflictingTlsOptionsTest {
    @ParameterizedTest
    @CsvSource({
        "websecure-conflicted-app, b.example.org, default",
        "websecure-conflicted-app, c.example.org, modern@file",
        "app,                      b.example.org, modern@file"
    })
    void aConflictBetweenTheUsersRoutersGivesAllTheirHostsTheDefaultOptions(
            String listedAs, String otherHost, String options) {
        TraefikConfig config = JudgedTraefik.usual()
                .router(
                        listedAs,
                        "Host(`a.example.org`) || Host(`b.example.org`)",
                        "service: app, entryPoints: [websecure], tls: {options: modern@file}")
                .secure("other", "Host(`" + otherHost + "`)", "service: app")
                .config()
                .withTlsOptionsOf(
                        FileConfigParser.read("tls.yaml", "tls: {options: {modern: {minVersion: VersionTLS13}}}"));
        NodePublicEntryPoints entryPoints = NodePublicEntryPoints.find(
                URI.create("https://10.8.0.1"), NodeSettings.Traefik.DEFAULT, config.entryPoints());

        RouterSharingRules.Judged judged = new RouterSharingRules(TestRoutes.HERE, DiscoveryRules.ALL, TestRoutes.NODES)
                .judge(config, entryPoints, TestRoutes.NOW);

        assertThat(judged.shared())
                .filteredOn(route -> route.host().text().equals("a.example.org"))
                .extracting(route ->
                        route.variant(EntryPointScheme.HTTPS).orElseThrow().tlsOptions())
                .containsExactly(options);
    }
}
