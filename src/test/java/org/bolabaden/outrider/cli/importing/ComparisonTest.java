package org.bolabaden.outrider.cli.importing;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.bolabaden.outrider.endtoend.rig.ClientRequest;
import org.bolabaden.outrider.endtoend.rig.FleetClient;
import org.bolabaden.outrider.endtoend.rig.LoopbackNetwork;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The parts that compare an import with its original notice each kind of difference, on both edges. */
@Tag("slow")
class ComparisonTest {
    private static final Seen REFUSED = new Seen(Seen.Kind.REFUSED, Map.of());
    private static final ClientRequest SHOP = ClientRequest.of("https://shop.example.org/");

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aLostLoginIsEasierAndAnAddedOneMustBeSaid(boolean haproxy, @TempDir Path directory) throws Exception {
        try (LoopbackNetwork network = new LoopbackNetwork();
                OurEdge edge = haproxy ? new OurHaproxy(directory) : new OurTraefik(directory)) {
            String open = """
                    version: 1
                    http:
                      shop.example.org:     # shop
                        # a note
                        backends: ["127.0.0.1:%d"]
                    """.formatted(network.application("shop"));
            ImportedRegistry imported = edge.serve(open, true);
            Seen served = seen(network, edge, SHOP);
            edge.serve(open + "    basic_auth: secrets/staff\n", true);

            assertThat(imported.notesOf(imported.taking(SHOP).orElseThrow())).containsExactly("# a note");
            assertThat(Judgement.of(REFUSED, served, true)).isEqualTo(Judgement.EASIER);
            assertThat(Judgement.of(served, seen(network, edge, SHOP), false)).isEqualTo(Judgement.SILENT);
            assertThat(Judgement.of(served, seen(network, edge, SHOP), true)).isEqualTo(Judgement.SAID);
            assertThat(Judgement.of(served, seen(network, edge, SHOP.loggedIn()), false))
                    .isEqualTo(Judgement.SAME);
        }
    }

    private static Seen seen(LoopbackNetwork network, OurEdge edge, ClientRequest request) {
        try (FleetClient client = network.client("127.0.0.2")) {
            return Seen.of(edge.ports().ask(client, request), List.of());
        }
    }
}
