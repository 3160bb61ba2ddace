package org.bolabaden.outrider.features.fleet;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.StandardProtocolFamily;
import java.nio.ByteBuffer;
import java.nio.channels.DatagramChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.bolabaden.outrider.core.config.Stage;
import org.bolabaden.outrider.support.events.Cause;
import org.bolabaden.outrider.support.events.CauseKind;
import org.bolabaden.outrider.support.events.DiagnosticsProvider;
import org.bolabaden.outrider.support.time.Deadline;

/**
 * Warns while the installer's firewall rules against forged client addresses are not loaded.
 *
 * <p>Only root may read the firewall. So one of the rules drops UDP to a loopback address of its own, and Linux tells a
 * sender of that at once. A datagram that Outrider can send to itself there shows that the rules are gone.
 */
public final class AddressGuardCheck implements Stage, DiagnosticsProvider {
    // The installer's lib/guard.sh has these three too.
    private static final String FILE = "address-guard.nft";
    private static final String EXPECTED = "# Outrider warns while these rules are not loaded.";
    private static final String PROBE_ADDRESS = "127.79.71.1";

    private static final Duration INTERVAL = Duration.ofSeconds(30);

    private final Path rules;
    private volatile Deadline next = Deadline.now();

    public AddressGuardCheck(Path configuration) {
        this.rules = configuration.resolve(FILE);
    }

    /** While the rules are missing each call probes again, so that the warning ends with its fix. */
    @Override
    public List<Cause> causes(Instant now) {
        if (!next.hasPassed()) {
            return List.of();
        }
        if (!areExpected() || !probePasses()) {
            next = Deadline.after(INTERVAL);
            return List.of();
        }
        return List.of(Cause.of(
                CauseKind.FIREWALL,
                "",
                "the firewall rules against forged client addresses are not loaded",
                "containers can forge a client's address, and pass IP allowlists",
                "Load them on this node: 'sudo /var/lib/bolabaden/bundle/helm-free-deploy/bootstrap.sh'."
                        + " If a script of yours flushes the firewall, have it run 'nft -f' with the node's " + FILE
                        + " afterwards."));
    }

    private boolean areExpected() {
        try {
            return Files.isRegularFile(rules)
                    && Files.readString(rules, StandardCharsets.ISO_8859_1).contains(EXPECTED);
        } catch (IOException justRemoved) {
            return false;
        }
    }

    private static boolean probePasses() {
        try (DatagramChannel own = DatagramChannel.open(StandardProtocolFamily.INET)) {
            own.configureBlocking(false);
            own.bind(new InetSocketAddress(InetAddress.ofLiteral(PROBE_ADDRESS), 0));
            return own.send(ByteBuffer.allocate(1), own.getLocalAddress()) > 0;
        } catch (IOException dropped) {
            return false;
        }
    }
}
