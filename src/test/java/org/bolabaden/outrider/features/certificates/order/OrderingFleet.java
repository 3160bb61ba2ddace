package org.bolabaden.outrider.features.certificates.order;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.bolabaden.outrider.core.config.values.NodeName;
import org.bolabaden.outrider.features.certificates.order.acme.TimeMinMax;
import org.bolabaden.outrider.features.certificates.order.required.RequiredCertificate;
import org.bolabaden.outrider.features.fleet.certificates.CertificateMetadata;
import org.bolabaden.outrider.features.fleet.certificates.CertificateNames;

/** Nodes that order from the {@link LetsEncryptModel}, in a time that jumps from one event to the next. */
public final class OrderingFleet {
    public static final CertificateNames SHOP = CertificateNames.of("shop.example.org");
    static final Instant BEGIN = Instant.parse("2027-01-01T00:00:00Z");

    private static final Duration SETTLING = Duration.ofSeconds(5);

    final LetsEncryptModel ca;
    final List<SimulatedOrderer> nodes;
    List<RequiredCertificate> wanted = List.of(new RequiredCertificate(SHOP, false));
    Instant now = BEGIN;
    /** Runs each time that the clock has moved, before any node acts. */
    Runnable watcher = () -> {};

    /** All nodes start at once. */
    OrderingFleet(int count, Duration life, long seed) {
        ca = new LetsEncryptModel(life, new Random(seed));
        nodes = IntStream.rangeClosed(1, count)
                .mapToObj(number -> new SimulatedOrderer("node" + number, ca))
                .toList();
        nodes.forEach(node -> node.start(now));
    }

    List<SimulatedOrderer> up() {
        return nodes.stream().filter(SimulatedOrderer::isUp).toList();
    }

    SimulatedOrderer lastOrderer() {
        NodeName name = ca.issues.getLast().certificate().origin().node();
        return nodes.stream().filter(node -> node.name.equals(name)).findFirst().orElseThrow();
    }

    /** The certificates for {@link #SHOP} that the running nodes hold. */
    Set<CertificateMetadata> served() {
        return up().stream().map(node -> node.held.get(SHOP)).collect(Collectors.toSet());
    }

    void run(Duration time) {
        Instant end = now.plus(time);
        while (now.isBefore(end)) {
            step();
            Instant next = up().stream().map(node -> node.next(now)).reduce(end, TimeMinMax::min);
            now = TimeMinMax.max(next, now.plusSeconds(1));
            watcher.run();
        }
    }

    /** All nodes decide at the same instant, before they have heard what the others decide. */
    private void step() {
        hear();
        List<SimulatedOrderer> claiming = new ArrayList<>(up());
        claiming.removeIf(node -> !node.ask(now));
        hear();
        claiming.removeIf(node -> !node.planner.claim(node.time(now)));
        while (!claiming.isEmpty()) {
            now = now.plus(SETTLING);
            hear();
            Map<SimulatedOrderer, RequiredCertificate> chosen = new LinkedHashMap<>();
            claiming.forEach(node ->
                    node.planner.claimed(node.time(now)).stream().findFirst().ifPresent(set -> chosen.put(node, set)));
            hear();
            chosen.forEach((node, set) -> node.order(set.names(), now));
            claiming.removeIf(node -> !chosen.containsKey(node) || !node.isUp());
            hear();
        }
    }

    private void hear() {
        List<SimulatedOrderer> up = up();
        Map<SimulatedOrderer, NodeCertificateOrderStatus> told = new HashMap<>();
        up.forEach(node -> told.put(node, node.planner.report()));
        for (SimulatedOrderer node : up) {
            List<SimulatedOrderer> peers = up.stream()
                    .filter(peer -> peer != node && peer.side == node.side)
                    .toList();
            node.see(
                    wanted,
                    peers.stream()
                            .flatMap(peer -> peer.held.values().stream())
                            .distinct()
                            .toList(),
                    peers.stream().map(told::get).toList(),
                    now);
        }
    }
}
