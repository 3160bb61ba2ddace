package org.bolabaden.outrider.oracle;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import org.bolabaden.outrider.endtoend.rig.Answer;
import org.bolabaden.outrider.endtoend.rig.FleetNode;
import org.bolabaden.outrider.endtoend.rig.Source;
import org.bolabaden.outrider.endtoend.rig.Visit;
import org.bolabaden.outrider.endtoend.rig.Visitor;

/**
 * A set-up with one open container on each node. It is deployed together with a batch of set-ups, so a node that serves another
 * node's marker has heard of all that node's containers. A marker works only once Traefik has both its labels and its file.
 */
record Markers(SetUp setUp) {
    private static final String CONTAINER = """
            nodes: [%d]
            routers:
              %s: {rule: 'Host(`%s`)', entryPoints: [websecure], tls: {}, priority: 500, service: %2$s, middlewares: [%s@file]}
            services: {%2$s: {loadBalancer: {servers: [{url: 'container://%2$s'}]}}}
            """;

    static Markers of(String id) {
        ObjectNode containers = Yaml.object();
        containers.set(id + "-file", Yaml.read("middlewares: {%s: {headers: {frameDeny: true}}}", id));
        List<Probe> probes = new ArrayList<>();
        for (int node = 1; node <= 3; node++) {
            String host = id + (char) ('a' + node - 1) + ".example.org";
            containers.set(id + "-c" + node, Yaml.read(CONTAINER, node, router(id, node), host, id));
            // Every login and list of an entry point lets this one in.
            probes.add(new Probe(Source.CDN, Visit.of("https://" + host + "/").loggedIn()));
        }
        return new Markers(new SetUp(id, containers, probes));
    }

    boolean isServedBy(FleetNode host, int owner, Visitor cdn) {
        return cdn.ask(host, visit(owner)).container().equals(router(setUp.id(), owner));
    }

    /** A node reports its PROXY hop a moment before its Traefik has loaded the routers for it. */
    boolean isServedByProxyHop(FleetNode node, int owner, Visitor cdn) {
        Answer answer = cdn.ask(node, visit(owner));
        return answer.container().equals(router(setUp.id(), owner))
                && !answer.seen("x-forwarded-for").endsWith(node.privateAddress());
    }

    /** A node reports a refusal before it has written the router for it, and before its Traefik has loaded that. */
    boolean isRefusedBy(FleetNode node, int owner, Visitor cdn) {
        String host = visit(owner).host();
        try {
            return Discovered.at(node).refuses(host)
                    && Files.readString(node.outrider().rendered()).contains(":closed:" + host)
                    && cdn.ask(node, visit(owner)).status() == 418;
        } catch (IOException notWrittenYet) {
            return false;
        }
    }

    private Visit visit(int owner) {
        return setUp.probes().get(owner - 1).visit();
    }

    private static String router(String id, int node) {
        return id + "-r" + node + "1";
    }
}
