package org.bolabaden.outrider.features.fleet.routing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.bolabaden.outrider.features.fleet.discovery.routes.TestRoutes.HERE;
import static org.bolabaden.outrider.features.fleet.discovery.routes.TestRoutes.NOW;
import static org.bolabaden.outrider.features.fleet.discovery.routes.TestRoutes.OTHER;

import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.bolabaden.outrider.core.config.RegistrySection;
import org.bolabaden.outrider.features.fleet.discovery.routes.TestRoutes;
import org.bolabaden.outrider.features.fleet.docker.PublishedPortService;
import org.bolabaden.outrider.features.fleet.reports.LocalRoutingReport;
import org.bolabaden.outrider.features.fleet.traefik.model.Configs;
import org.bolabaden.outrider.features.fleet.traefik.model.TraefikConfig;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The plan knows every name and port that anything asks for. */
class RequestedNamesTest {

    @TempDir
    Path directory;

    private static List<String> rows(RoutingDecision decision) {
        return decision.planned().names().rows().stream()
                .map(row -> row.host() + ":" + row.port() + " " + row.description()
                        + row.refusal().map(why -> ": " + why).orElse(""))
                .toList();
    }

    @Test
    void servicesOfTheFileAskAtTheirPorts() throws Exception {
        DecidingNode node = new DecidingNode(HERE, directory, NOW, """
                http: {wiki.example.org: {aliases: [Docs.example.org], backends: ["node1:8080"]}}
                tcp: {mail: {port: 25, backends: ["node1:2525"]}}
                """);

        assertThat(rows(node.decides(NOW)))
                .containsExactly(
                        ":25 the service mail",
                        "docs.example.org:80 the service wiki.example.org",
                        "docs.example.org:443 the service wiki.example.org",
                        "wiki.example.org:80 the service wiki.example.org",
                        "wiki.example.org:443 the service wiki.example.org");
    }

    @Test
    void ownRoutersAskAlsoIfTraefikRefusesThemAndSoDoTheirDomains() throws Exception {
        TraefikConfig traefik = Configs.api(
                "- {name: websecure, address: ':8443', http: {tls: {domains: [{main: example.org}]}}}",
                """
                - {name: shop@docker, rule: 'Host(`shop.example.org`)', entryPoints: [websecure], service: app,
                   tls: {domains: [{main: shop.example.org, sans: ['*.shop.example.org']}]}}
                - {name: typo@docker, rule: 'Host(`typo.example.org`)', entryPoints: [https], service: app, status: disabled,
                   error: [no valid entryPoint for this router]}
                """,
                "[{name: app@docker, loadBalancer: {servers: [{url: 'http://app:8080'}]}}]",
                "[]");

        assertThat(rows(new DecidingNode(HERE, directory, NOW).reads(traefik).decides(NOW)))
                .containsExactly(
                        "*.shop.example.org:443 tls.domains of shop@docker on node1",
                        "example.org:443 tls.domains of websecure on node1",
                        "shop.example.org:443 the router shop@docker on node1",
                        "shop.example.org:443 tls.domains of shop@docker on node1",
                        "typo.example.org:0 the router typo@docker on node1: Traefik refuses it: no valid entryPoint for this router");
    }

    @Test
    void labelsOfBothKindsAskOnEveryNodeAndTheLosersHaveTheirReasons() throws Exception {
        PublishedPortService site = new PublishedPortService(
                        RegistrySection.HTTP, "shop.example.org", 0, 8080, Optional.empty())
                .since(NOW);
        PublishedPortService db = new PublishedPortService(
                RegistrySection.TCP, "db", 5432, 15432, Optional.empty(), Optional.of("blog"), NOW);
        PublishedPortService older = new PublishedPortService(
                RegistrySection.TCP, "db", 5432, 15432, Optional.empty(), Optional.of("shop"), Instant.EPOCH);
        LocalRoutingReport node1 = new LocalRoutingReport(
                Optional.of(TestRoutes.at("10.8.0.1", TestRoutes.route("shop.example.org"))), List.of(older));

        List<String> rows = rows(new DecidingNode(OTHER, directory, NOW)
                .runs(site, db)
                .hears(node1)
                .decides(NOW));

        assertThat(rows)
                .contains(":5432 the container db on node1", "shop.example.org:443 the router app@docker on node1");
        assertThat(rows)
                .anyMatch(row -> row.matches(
                        ":5432 the container db on node2: db of the project shop on node1 has that port.*"));
        assertThat(rows)
                .anyMatch(
                        row -> row.matches("shop.example.org:443 the container .* on node2: .*which keeps the name.*"));
    }
}
