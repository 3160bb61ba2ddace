package org.bolabaden.outrider.endtoend.stories;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.bolabaden.outrider.endtoend.rig.Commands;
import org.bolabaden.outrider.endtoend.rig.Fleet;
import org.bolabaden.outrider.endtoend.rig.FleetNode;
import org.bolabaden.outrider.endtoend.rig.Reports;
import org.bolabaden.outrider.endtoend.rig.Sites;
import org.bolabaden.outrider.endtoend.rig.Source;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What a user's Traefik served before Outrider started, it serves afterwards. */
@Tag("long")
class OwnersOtherRoutersIT {
    private static final String GREETING = "220 mail.example.org";

    @TempDir
    Path directory;

    @ParameterizedTest
    @ValueSource(strings = {"websecure", "front"})
    void aServerThatSpeaksFirstStillGreets(String secure) throws IOException {
        try (Fleet fleet = new Fleet(directory, 1)) {
            FleetNode node = fleet.node(1);
            node.traefik().entryPoints(secure + ": {address: ':443'}", "smtp: {address: ':25'}");
            fleet.network()
                    .start(
                            node.name(),
                            directory.resolve("mail.log"),
                            "socat",
                            "TCP-LISTEN:2525,fork,reuseaddr",
                            "SYSTEM:echo " + GREETING);
            node.label("mail", """
                    tcp:
                      routers: {mail: {rule: 'HostSNI(`*`)', entryPoints: [smtp], service: mail}}
                      services: {mail: {loadBalancer: {servers: [{address: '127.0.0.1:2525'}]}}}
                    """);
            Sites.publish(node, "wiki", "tls: {}, entryPoints: [" + secure + "]");
            fleet.services(
                    "http: {admin: {hosts: [shop.example.org], paths: [/admin], allow: [10.0.0.0/8], backends: ['alder:9000']}}");
            node.traefik().start();
            Reports.eventually(() -> assertThat(greeting(fleet, node)).contains(GREETING));

            node.outrider().start();
            Reports.eventually(
                    () -> assertThat(Reports.discovered(node).toString()).contains("wiki.example.org"));
            Reports.eventually(
                    () -> assertThat(node.outrider().rendered()).content().contains(":guarded:admin"));
            fleet.client(Source.STRANGER).awaitStatus(418, node, "https://shop.example.org/ADMIN");

            Reports.eventually(() -> assertThat(greeting(fleet, node)).contains(GREETING));
        }
    }

    private static String greeting(Fleet fleet, FleetNode node) {
        return Commands.on(
                        fleet,
                        Fleet.CLIENTS,
                        List.of("sh", "-c", "timeout 3 socat -u TCP:$0:25 - || true", node.publicAddress()))
                .text();
    }
}
