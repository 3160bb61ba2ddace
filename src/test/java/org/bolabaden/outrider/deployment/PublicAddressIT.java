package org.bolabaden.outrider.deployment;

import static org.assertj.core.api.Assertions.assertThat;
import static org.bolabaden.outrider.deployment.InstallerHosts.BOOTSTRAP;
import static org.bolabaden.outrider.deployment.InstallerHosts.eventually;

import java.nio.file.Path;
import org.bolabaden.outrider.deployment.InstallerHosts.Host;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A node whose only address is public gives a stranger nothing at the ports that are meant for the other nodes. */
@Tag("long")
class PublicAddressIT {
    private static final String NODE = "203.0.113.5";
    private static final String STRANGER = "198.51.100.99";

    @Test
    void eachPortRefusesAStranger(@TempDir Path directory) {
        try (InstallerHosts hosts = new InstallerHosts(directory)) {
            Host host = hosts.up(1);
            host.sh("ip addr add %s/32 dev lo; ip addr add %s/32 dev lo".formatted(NODE, STRANGER));
            host.sh(BOOTSTRAP + " --profiles 'edge redis' --address " + NODE);
            eventually(() -> assertThat(ask(host, NODE, 6379, "PING")).contains("NOAUTH"));

            assertThat(ask(host, STRANGER, 9180, "GET /api/v1/status HTTP/1.0")).contains(" 401 ");
            assertThat(ask(host, STRANGER, 9180, "GET /api/v1/local HTTP/1.0")).contains(" 401 ");
            assertThat(ask(host, STRANGER, 26379, "SENTINEL REMOVE redis-main")).contains("NOAUTH");
            assertThat(ask(host, STRANGER, 6380, "KEYS *")).contains("NOAUTH");
            assertThat(ask(host, STRANGER, 6379, "PING")).as("a tcp service").isEmpty();
        }
    }

    /** Returns the first line of the response, or nothing if the connection is refused or closed. */
    private static String ask(Host host, String source, int port, String request) {
        return host.sh("""
                printf '%s\\r\\n\\r\\n' | socat -t 3 - TCP:%s:%d,bind=%s,shut-none 2>/dev/null | head -n 1
                """.formatted(request, NODE, port, source));
    }
}
