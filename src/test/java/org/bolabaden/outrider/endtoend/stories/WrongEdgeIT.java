package org.bolabaden.outrider.endtoend.stories;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.bolabaden.outrider.endtoend.rig.Daemon;
import org.bolabaden.outrider.endtoend.rig.Fleet;
import org.bolabaden.outrider.endtoend.rig.FleetNode;
import org.bolabaden.outrider.endtoend.rig.HttpMessage;
import org.bolabaden.outrider.endtoend.rig.Reports;
import org.bolabaden.outrider.endtoend.rig.Sites;
import org.bolabaden.outrider.endtoend.rig.Source;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * alder's discovery.edge is an error, and leads to something else at birch. birch sends no request there, and says why.
 */
@Tag("long")
class WrongEdgeIT {
    @ParameterizedTest
    @ValueSource(strings = {"127.0.0.1", "localhost", "10.99.0.12"})
    void anEdgeThatIsNotThePeersAddressIsRefused(String address, @TempDir Path directory) throws IOException {
        try (Fleet fleet = new Fleet(directory, 2)) {
            FleetNode alder = fleet.node(1);
            FleetNode birch = fleet.node(2);
            List<String> requests = new CopyOnWriteArrayList<>();
            birch.serve(8081, (request, _) -> {
                requests.add(request.firstLine());
                return HttpMessage.answer(200, Map.of(), "for birch's administrator");
            });
            String edge = address + ":8081";
            alder.outrider()
                    .set("traefik", "{http_entrypoint: web}")
                    .set(
                            "discovery",
                            "{ca_file: %s, edge: 'http://%s'}"
                                    .formatted(fleet.pki().ca(), edge));
            // At a wrong edge Outrider does not find its own Traefik's API either.
            alder.traefik().settings("api: {insecure: true}");
            Sites.publish(alder, "blog", "entryPoints: [web]");
            fleet.start();
            fleet.client(Source.STRANGER).awaitStatus(200, alder, "http://blog.example.org/");

            Reports.awaitOutput(birch, "status", edge + " is not at its address", "discovery.edge");

            await().atMost(Daemon.TIMEOUT)
                    .until(() -> Files.exists(birch.outrider().rendered()));
            assertThat(fleet.client(Source.STRANGER)
                            .ask(birch, "http://blog.example.org/admin")
                            .status())
                    .isNotIn(0, 200);
            assertThat(birch.outrider().rendered()).content().doesNotContain(edge);
            // alder itself checks its container at that edge, by the path /.
            assertThat(requests).noneMatch(line -> line.contains("/admin"));
        }
    }
}
