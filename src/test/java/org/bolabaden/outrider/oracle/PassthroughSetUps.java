package org.bolabaden.outrider.oracle;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.bolabaden.outrider.endtoend.rig.ClientRequest;
import org.bolabaden.outrider.endtoend.rig.Source;

/**
 * Draws set-ups whose names other nodes can only pass through: TCP routers, and hosts that ask for a client
 * certificate. Each host is one container's, on one node or on two.
 */
record PassthroughSetUps(Dice dice, Installation installation) {
    /** So many of a hundred set-ups are of this kind; the property changes that. */
    private static final int PERCENT = Integer.getInteger("outrider.oracle.passed", 20);

    /** That set-up, or now and then one of this kind in its place. */
    SetUp orInsteadOf(SetUp other) {
        return dice.chance(PERCENT) ? draw(other.id()) : other;
    }

    /**
     * Draws a container at each node's own name, bare or in the fleet's domain. One demands a client certificate, one
     * has TCP routers, and one an ordinary router. A fleet can have only one such set-up at a time.
     */
    SetUp atTheNodesNames(String id) {
        ObjectNode containers = Yaml.object();
        List<Probe> probes = new ArrayList<>();
        int turn = dice.between(0, 2);
        for (int node = 1; node <= 3; node++) {
            for (String host : ComparedFleet.namesOf(node)) {
                String name = id + "-r" + (containers.size() + 1);
                ObjectNode container = containers.putObject(id + "-c" + (containers.size() + 1));
                List<Probe> its = switch ((node + turn) % 3) {
                    case 0 -> certified(name, host, container);
                    case 1 -> tcp(name, host, container);
                    default -> ordinary(name, host, container);
                };
                its.stream().filter(probe -> probe.visit().host().equals(host)).forEach(probes::add);
                container.putArray("nodes").add(node);
            }
        }
        return new SetUp(id, containers, probes);
    }

    private List<Probe> ordinary(String name, String host, ObjectNode container) {
        httpsRouter(name + "1", "Host(`" + host + "`)", dice.pick("default", "modern@file"), container);
        return fromAll(ClientRequest.of("https://" + host + "/"));
    }

    private SetUp draw(String id) {
        ObjectNode containers = Yaml.object();
        List<Probe> probes = new ArrayList<>();
        for (int count = dice.between(1, 2); count > 0; count--) {
            ObjectNode container = containers.putObject(id + "-c" + count);
            String host = id + (char) ('a' + count - 1) + ".example.org";
            String name = id + "-r" + count;
            probes.addAll(add(name, host, container));
            int node = dice.between(1, 3);
            container.set("nodes", Yaml.read("%s", dice.chance(25) ? List.of(node, node % 3 + 1) : List.of(node)));
        }
        if (dice.chance(25)) {
            // An even priority below or above the named routers', whose own are odd.
            String keys =
                    "rule: 'HostSNIRegexp(`^%s[a-z][.]example[.]org$`)', ruleSyntax: v3, priority: %d, entryPoints: [websecure]"
                            .formatted(id, dice.pick(List.of(2, 10, 12, 2000)));
            tcpRouter(id + "-r00", keys, containers.putObject(id + "-all"));
        }
        return new SetUp(id, containers, probes);
    }

    /** Gives the container routers of either kind for that host, and returns the requests for them. */
    List<Probe> add(String name, String host, ObjectNode container) {
        return dice.chance(35) ? certified(name, host, container) : tcp(name, host, container);
    }

    private List<Probe> tcp(String name, String host, ObjectNode container) {
        boolean internal = installation.has(Trait.INTERNAL_PORT) && dice.chance(30);
        String entryPoints = internal
                ? "entryPoints: [internal]"
                : dice.pick("entryPoints: [websecure]", "entryPoints: [web, websecure]");
        String rule = "HostSNI(`" + host + "`)";
        String condition =
                dice.pick(" && ClientIP(`10.99.0.48/28`)", " && !ClientIP(`198.51.100.99`)", " && ALPN(`mqtt`)");
        boolean narrow = dice.chance(35);
        if (narrow) {
            tcpRouter(
                    name + "1", "rule: '%s%s', priority: 1001, %s".formatted(rule, condition, entryPoints), container);
        }
        if (!narrow || dice.chance(40)) {
            String either = dice.chance(30) ? " || HostSNI(`x-" + host + "`)" : "";
            int priority = dice.pick(List.of(3, 11, 101));
            tcpRouter(
                    name + "2",
                    "rule: '%s%s', priority: %d, %s".formatted(rule, either, priority, entryPoints),
                    container);
        }
        return fromAll(ClientRequest.of("https://" + host + (internal ? ":8443/" : "/")));
    }

    private void tcpRouter(String name, String keys, ObjectNode container) {
        String tls = dice.pick("{passthrough: true}", "{passthrough: true}", "{}", "{options: visitors@file}");
        ObjectNode labels = container.withObjectProperty("tcp");
        ObjectNode router = (ObjectNode) Yaml.read("{%s, tls: %s, service: %s}", keys, tls, name);
        labels.withObjectProperty("routers").set(name, router);
        labels.withObjectProperty("services")
                .set(
                        name,
                        Yaml.read(
                                "loadBalancer: {servers: [{address: '%s://%s'}]}",
                                tls.contains("pass") ? "tls" : "tcp", name));
        if (dice.chance(35)) {
            String range = dice.pick("10.0.0.0/8", "198.51.100.200/32", "10.99.0.48/28");
            labels.withObjectProperty("middlewares").set(name, Yaml.read("ipAllowList: {sourceRange: [%s]}", range));
            router.putArray("middlewares").add(name);
        }
    }

    private List<Probe> certified(String name, String host, ObjectNode container) {
        String rule = "Host(`" + host + "`)";
        certifiedRouter(name + "1", rule + (dice.chance(20) ? " && PathPrefix(`/api`)" : ""), container);
        if (dice.chance(30)) {
            certifiedRouter(name + "2", rule + " && PathPrefix(`/admin`)", container);
        }
        // The entry point's logins and lists answer before the 421 of a node, and let this client in.
        ClientRequest reused = ClientRequest.of("https://x-" + host + dice.pick("/api", "/.well-known/x"))
                .with("Host", host);
        return Stream.concat(
                        Stream.of("/api", "/admin", "/.well-known/x")
                                .flatMap(path -> fromAll(ClientRequest.of("https://" + host + path)).stream()),
                        Stream.of(new Probe(Source.CDN, reused.loggedIn())))
                .toList();
    }

    private void certifiedRouter(String name, String rule, ObjectNode container) {
        httpsRouter(name, rule, "visitors@file", container);
    }

    private void httpsRouter(String name, String rule, String options, ObjectNode container) {
        ObjectNode router = (ObjectNode) Yaml.read(
                "{rule: '%s', entryPoints: [websecure], tls: {options: %s}, service: %s}", rule, options, name);
        if (dice.chance(40)) {
            router.putArray("middlewares").add(dice.pick(SharedFile.MIDDLEWARES) + "@file");
        }
        container.withObjectProperty("routers").set(name, router);
        container
                .withObjectProperty("services")
                .set(name, Yaml.read("loadBalancer: {servers: [{url: 'container://%s'}]}", name));
    }

    private List<Probe> fromAll(ClientRequest visit) {
        return Stream.of(Source.values())
                .filter(source -> source != Source.LAN || !installation.has(Trait.INTERNAL_AT_443))
                .flatMap(source -> Stream.of(visit, visit.withCertificate()).map(one -> new Probe(source, one)))
                .toList();
    }
}
