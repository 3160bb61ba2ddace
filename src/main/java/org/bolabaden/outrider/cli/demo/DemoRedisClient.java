package org.bolabaden.outrider.cli.demo;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import org.bolabaden.outrider.support.names.Endpoint;

/**
 * The demo's writing client. It counts up one key through each node's HAProxy, and so notices when a confirmed write is
 * lost.
 */
final class DemoRedisClient {
    private final List<DemoNode> nodes;
    private final String password;
    private final Map<DemoNode, Long> confirmed = new ConcurrentHashMap<>();
    private final AtomicLong lost = new AtomicLong();

    DemoRedisClient(List<DemoNode> nodes, String password) {
        this.nodes = nodes;
        this.password = password;
    }

    /**
     * Writes through that node, and asks the server on the same connection where it runs. Call it once at a time for a
     * node.
     */
    DemoResponse write(DemoNode via) {
        List<String> reply = ask(via, DemoRedis.PORT, "INCR writes:" + via.name() + "\r\nCONFIG GET bind");
        Optional<DemoNode> server =
                nodes.stream().filter(node -> reply.contains(node.address())).findFirst();
        if (server.isEmpty()) {
            return DemoResponse.NONE;
        }
        if (!reply.getFirst().startsWith(":")) {
            return new DemoResponse(false, "refused");
        }
        long count = Long.parseLong(reply.getFirst().substring(1));
        Long before = confirmed.put(via, count);
        lost.addAndGet(before == null ? 0 : Math.max(0, before + 1 - count));
        return new DemoResponse(true, server.get().name());
    }

    /** Returns the node whose Redis takes a write now. */
    Optional<DemoNode> primary() {
        String name = write(nodes.getLast()).text();
        return nodes.stream().filter(node -> node.name().equals(name)).findFirst();
    }

    long lostWrites() {
        return lost.get();
    }

    /** Returns true if every Sentinel knows the other Sentinels, and all replicas with a working link. */
    boolean canFailOver() {
        int others = nodes.size() - 1;
        return nodes.stream()
                .allMatch(node -> Collections.frequency(askSentinel(node, "SENTINELS"), "runid") == others
                        && Collections.frequency(askSentinel(node, "REPLICAS"), "ok") == others);
    }

    private List<String> askSentinel(DemoNode node, String subcommand) {
        return ask(node, DemoRedis.SENTINEL_PORT, "SENTINEL " + subcommand + " " + DemoRedis.NAME);
    }

    /** Returns the lines of the replies, without that of the login. */
    private List<String> ask(DemoNode node, int port, String commands) {
        String request = "AUTH " + password + "\r\n" + commands + "\r\nQUIT\r\n";
        // A Sentinel does not know QUIT, and HAProxy takes a half-closed connection for one that was given up.
        return DemoRequestSender.exchange(new Endpoint(node.address(), port), request, port == DemoRedis.SENTINEL_PORT)
                .lines()
                .skip(1)
                .toList();
    }
}
