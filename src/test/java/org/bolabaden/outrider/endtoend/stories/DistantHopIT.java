package org.bolabaden.outrider.endtoend.stories;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.bolabaden.outrider.endtoend.rig.ClientResponse;
import org.bolabaden.outrider.endtoend.rig.Curl;
import org.bolabaden.outrider.endtoend.rig.Fleet;
import org.bolabaden.outrider.endtoend.rig.FleetNode;
import org.bolabaden.outrider.endtoend.rig.Reports;
import org.bolabaden.outrider.endtoend.rig.Sites;
import org.bolabaden.outrider.endtoend.rig.SlowLink;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The PROXY hop over a long link, with HAProxy 2.6, whose HTTP/2 has a small window unless it is told otherwise. */
@Tag("long")
class DistantHopIT {
    private static final int WINDOW = 64 * 1024;
    private static final int WINDOWS = 128;
    private static final Duration ROUND_TRIP = Duration.ofMillis(200);

    @Test
    void aDownloadByH2cDoesNotWaitForARoundTripAfterEachWindow(@TempDir Path directory) throws IOException {
        try (Fleet fleet = new Fleet(directory, 2).withOlderProxies().withProxyHop()) {
            FleetNode owner = fleet.node(1);
            FleetNode other = fleet.node(2);
            serveByH2c(fleet, owner, Files.write(directory.resolve("large"), new byte[WINDOWS * WINDOW]));
            Sites.publish(owner, "shop");
            Sites.publish(owner, "large", "tls: {}", Sites.serviceAt(9003).replace("http:", "h2c:"));
            fleet.start();
            Reports.awaitClientsAddress(fleet, other, Sites.url("shop"));
            Sites.awaitHeard(fleet, owner, other);
            SlowLink.insert(fleet, owner, ROUND_TRIP.dividedBy(2));
            Path copy = directory.resolve("copy");
            long began = System.nanoTime();

            ClientResponse response =
                    Curl.ask(fleet, other.publicAddress(), "large", "--http1.1", "-o", copy.toString());

            assertThat(Duration.ofNanos(System.nanoTime() - began))
                    .isLessThan(ROUND_TRIP.multipliedBy(WINDOWS * 2 / 3));
            assertThat(response.status()).isEqualTo(200);
            assertThat(copy).hasSize(WINDOWS * WINDOW);
            assertThat(Reports.hop(other, owner, "https").path("way").asText()).isEqualTo("proxy");
        }
    }

    private static void serveByH2c(Fleet fleet, FleetNode node, Path file) {
        Path settings = node.write("nginx.conf", """
                daemon off; master_process off; pid %1$s/nginx.pid; events {}
                http {
                  access_log off;
                  client_body_temp_path %1$s; proxy_temp_path %1$s; fastcgi_temp_path %1$s; uwsgi_temp_path %1$s; scgi_temp_path %1$s;
                  server { listen 127.0.0.1:9003 http2; root %2$s; location / { try_files /%3$s =404; } }
                }
                """.formatted(node.directory(), file.getParent(), file.getFileName()));
        fleet.network()
                .start(
                        node.name(),
                        node.directory().resolve("nginx.log"),
                        "nginx",
                        "-e",
                        "stderr",
                        "-c",
                        settings.toString());
    }
}
