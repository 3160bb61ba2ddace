package org.bolabaden.outrider.endtoend.stories;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import org.bolabaden.outrider.endtoend.rig.AuthServer;
import org.bolabaden.outrider.endtoend.rig.ClientRequest;
import org.bolabaden.outrider.endtoend.rig.Fleet;
import org.bolabaden.outrider.endtoend.rig.FleetClient;
import org.bolabaden.outrider.endtoend.rig.FleetNode;
import org.bolabaden.outrider.endtoend.rig.Reports;
import org.bolabaden.outrider.endtoend.rig.Sites;
import org.bolabaden.outrider.endtoend.rig.Source;
import org.bolabaden.outrider.support.observe.GuardsOrWrites;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The auth server runs on alder. An application on birch asks it by its public name, which leads to birch itself. */
@GuardsOrWrites
class LoginOnAnotherNodeIT {
    @ParameterizedTest(name = "by the PROXY hop: {0}")
    @ValueSource(booleans = {true, false})
    void everyNodeAnswersForTheApplication(boolean byProxy, @TempDir Path directory) throws IOException {
        try (Fleet fleet = new Fleet(directory, 3)) {
            if (byProxy) {
                fleet.withProxyHop();
            } else {
                fleet.services("discovery: {harmless: [guard@file]}");
            }
            FleetNode birch = fleet.node(2);
            Path hosts = birch.write("hosts", birch.privateAddress() + " login.example.org\n");
            birch.traefik().mounting("--bind " + hosts + " /etc/hosts");
            Sites.publish(fleet.node(1), "login", "tls: {}", Sites.serviceAt(AuthServer.PORT));
            birch.label("guard", """
                    http:
                      middlewares:
                        guard: {forwardAuth: {address: 'https://login.example.org/strict', trustForwardHeader: true, tls: {ca: %s}}}
                    """.formatted(fleet.pki().ca()));
            Sites.publish(birch, "notes", "tls: {}, middlewares: [guard]");
            fleet.start();
            Reports.awaitHop(birch, fleet.node(1), byProxy ? "proxy" : "headers");

            ClientRequest notes = ClientRequest.of(Sites.url("notes"));
            FleetClient stranger = fleet.client(Source.STRANGER);
            for (FleetNode node : fleet.nodes()) {
                assertThat(stranger.awaitStatus(200, node, notes.loggedIn()).container())
                        .isEqualTo("notes");
                assertThat(stranger.ask(node, notes).status()).as(node.name()).isEqualTo(401);
            }
        }
    }
}
