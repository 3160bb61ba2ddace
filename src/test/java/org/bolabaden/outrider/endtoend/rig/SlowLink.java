package org.bolabaden.outrider.endtoend.rig;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import org.bolabaden.outrider.blackbox.Namespaces;

/** Puts a relay into a node's cable that delays every frame, handshakes included. Not every kernel has netem. */
public final class SlowLink {
    private static final String SWITCH_HOST = "lan";

    private SlowLink() {}

    /** Every frame to or from the node takes that much longer, until the fleet is closed. */
    public static void insert(Fleet fleet, FleetNode node, Duration oneWay) throws IOException {
        Namespaces network = fleet.network();
        String near = node.name() + "-near";
        String far = node.name() + "-far";
        network.unplug(node.name());
        network.ip(SWITCH_HOST, "link add " + near + " type veth peer name " + far);
        network.ip(SWITCH_HOST, "link set " + near + " arp off up");
        network.ip(SWITCH_HOST, "link set " + node.name() + " arp off");
        network.ip(SWITCH_HOST, "link set " + far + " master switch up");
        Path log = node.directory().resolve("delay.log");
        network.start(SWITCH_HOST, log, "python3", "-c", script(), node.name(), near, Long.toString(oneWay.toMillis()));
        Reports.eventually(() -> assertThat(log).content().contains("ready"));
    }

    private static String script() throws IOException {
        try (InputStream in = SlowLink.class.getResourceAsStream("/fleet/delay.py")) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        }
    }
}
