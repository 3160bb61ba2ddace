package org.bolabaden.outrider.fleet.discovery;

import java.io.IOException;
import java.net.ConnectException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.Map;
import org.bolabaden.outrider.config.registry.NodeName;

/**
 * Finds out whether a silent node is dead, or only its Outrider has stopped. In the second case its proxies serve on,
 * so it stays the owner of its host names. A silent node is dead when two connections in a row to its Traefik have
 * failed. Thread-safe, and never blocks.
 */
final class DeadNodes {
    private static final int FALL = 2;
    private static final int CONNECT_MILLIS = 1_000;
    private static final Duration WHILE_DOUBTING = Duration.ofSeconds(1);
    private static final Duration WHILE_CERTAIN = Duration.ofSeconds(5);

    private final Map<NodeName, Instant> dead;
    private final Map<NodeName, Silent> watched = new HashMap<>();
    private final InstantSource clock;
    private final Runnable changed;

    private static final class Silent {
        private Instant alive;
        private int failures;
        private boolean asking;
        private long due = System.nanoTime();

        Silent(Instant alive) {
            this.alive = alive;
        }
    }

    /**
     * Starts with the dead nodes that an earlier process knew.
     *
     * @param changed is run when a connection has changed the set of dead nodes
     */
    DeadNodes(Map<NodeName, Instant> known, InstantSource clock, Runnable changed) {
        this.dead = new HashMap<>(known);
        this.clock = clock;
        this.changed = changed;
    }

    /** Returns the dead nodes, each with the time of its last sign of life. */
    synchronized Map<NodeName, Instant> all() {
        return Map.copyOf(dead);
    }

    /**
     * Marks the peers that answer as alive, and starts a test connection to each silent peer whose next test is due.
     *
     * @param signs the address to try for every other node of the fleet
     */
    synchronized void look(NodeContact contact, Map<NodeName, LivenessTarget> signs) {
        dead.keySet().retainAll(signs.keySet());
        dead.keySet().removeAll(contact.heard());
        watched.keySet().retainAll(contact.silent().keySet());
        signs.forEach((node, sign) -> {
            Instant heard = contact.silent().get(node);
            Silent silent = heard == null ? null : watched.computeIfAbsent(node, first -> new Silent(heard));
            if (silent != null && !silent.asking && silent.due - System.nanoTime() <= 0) {
                silent.asking = true;
                Thread.startVirtualThread(() -> found(node, silent, answers(sign)));
            }
        });
    }

    private synchronized void found(NodeName node, Silent silent, boolean answers) {
        silent.asking = false;
        silent.failures = answers ? 0 : Math.min(silent.failures + 1, FALL);
        silent.due = System.nanoTime() + (silent.failures == 1 ? WHILE_DOUBTING : WHILE_CERTAIN).toNanos();
        boolean was = dead.containsKey(node);
        if (answers) {
            silent.alive = clock.instant();
            dead.remove(node);
        } else if (silent.failures == FALL && silent.equals(watched.get(node))) {
            dead.putIfAbsent(node, silent.alive);
        }
        if (was != dead.containsKey(node)) {
            changed.run();
        }
    }

    private static boolean answers(LivenessTarget sign) {
        try (Socket socket = new Socket()) {
            socket.connect(
                    new InetSocketAddress(sign.address().host(), sign.address().port()), CONNECT_MILLIS);
            return true;
        } catch (ConnectException refused) {
            return sign.hostOnly();
        } catch (IOException unreachable) {
            return false;
        }
    }
}
