package org.bolabaden.outrider.fleet;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.bolabaden.outrider.fleet.docker.DockerStandIn;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Two copies with {@code outrider.http}, {@code outrider.tcp} and {@code outrider.copies=one-at-a-time}, behind Traefik and HAProxy. */
class OwnLabelsInTurnIT {

    private static final int PUBLISHED = 9301;
    private static final String LEDGER = """
            [{"Names": ["/ledger"], "Ports": [{"PrivatePort": 80, "PublicPort": 9301}],
              "Labels": {"outrider.http": "ledger.example.org", "outrider.tcp": "7000:80", "outrider.copies": "one-at-a-time"}}]
            """;

    @Test
    void bothNodesUseTheOlderCopyAndFailOverTogether(@TempDir Path directory) throws IOException {
        try (Fleet fleet = new Fleet(directory, 2).withProxyHop();
                DockerStandIn ofAlder = new DockerStandIn(Files.createDirectory(directory.resolve("a")));
                DockerStandIn ofBirch = new DockerStandIn(Files.createDirectory(directory.resolve("b"))).runs(LEDGER)) {
            FleetNode alder = fleet.node(1);
            FleetNode birch = fleet.node(2);
            Map.of(alder, ofAlder, birch, ofBirch)
                    .forEach((node, docker) -> node.outrider()
                            .set(
                                    "discovery",
                                    "{ca_file: %s, docker: 'unix://%s'}"
                                            .formatted(fleet.pki().authority(), docker.socket())));
            alder.serveContainers(PUBLISHED);
            WebServer older = birch.serveContainers(PUBLISHED);
            fleet.start();
            awaitServedBy(fleet, birch);

            ofAlder.runs(LEDGER).restart();
            fleet.nodes()
                    .forEach(node -> Reports.eventually(() -> assertThat(node.outrider()
                                    .json("/api/v1/services/ledger")
                                    .path("healthy")
                                    .asInt())
                            .isEqualTo(2)));
            Sites.awaitHeard(fleet, birch, alder);
            awaitServedBy(fleet, birch);

            older.close();
            awaitServedBy(fleet, alder);

            birch.serveContainers(PUBLISHED);
            awaitServedBy(fleet, birch);
        }
    }

    /** Several visitors in a row must agree, since a pool would give some of them the other copy. */
    private static void awaitServedBy(Fleet fleet, FleetNode owner) {
        for (FleetNode node : fleet.nodes()) {
            for (String url : List.of(Sites.url("ledger"), "http://ledger.example.org:7000/")) {
                Reports.eventually(() -> assertThat(
                                Stream.generate(() -> PassedSites.ask(fleet, Source.STRANGER, node, Visit.of(url))
                                                .seen("node"))
                                        .limit(4))
                        .as("%s at %s", url, node)
                        .containsOnly(owner.name()));
            }
        }
    }
}
