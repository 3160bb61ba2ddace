package org.bolabaden.outrider.oracle;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.stream.Stream;
import org.bolabaden.outrider.endtoend.rig.ClientRequest;
import org.bolabaden.outrider.endtoend.rig.ClientResponse;
import org.bolabaden.outrider.endtoend.rig.FleetClient;
import org.bolabaden.outrider.endtoend.rig.FleetNode;

/**
 * A set-up with two open containers on each node, one by labels and one in Traefik's file. It is deployed together with
 * a batch of set-ups, so a node that serves both of another node's markers has heard of all that node's routers.
 */
record Markers(SetUp setUp) {
    private static final String CONTAINER = """
            nodes: [%d]
            routers:
              %s: {rule: 'Host(`%s`)', entryPoints: [websecure], tls: {}, priority: 500, service: %s, middlewares: [%s@file]}
            services: {%2$s: {loadBalancer: {servers: [{url: 'container://%2$s'}]}}}
            """;

    private record Marker(String router, String host) {
        /** Every login and list of an entry point lets this one in. */
        ClientRequest visit() {
            return ClientRequest.of("https://" + host + "/").loggedIn();
        }
    }

    static Markers of(String id) {
        ObjectNode containers = Yaml.object();
        containers.set(id + "-file", Yaml.read("middlewares: {%s: {headers: {frameDeny: true}}}", id));
        for (int node = 1; node <= 3; node++) {
            Marker labelled = labelled(id, node);
            containers.set(
                    labelled.router(),
                    Yaml.read(CONTAINER, node, labelled.router(), labelled.host(), labelled.router(), id));
            // No label can define a weighted service, so this container goes into the file.
            Marker inFile = inFile(id, node);
            String weighted = inFile.router() + "-weighted";
            ObjectNode container =
                    (ObjectNode) Yaml.read(CONTAINER, node, inFile.router(), inFile.host(), weighted, id);
            container
                    .withObjectProperty("services")
                    .set(weighted, Yaml.read("weighted: {services: [{name: %s, weight: 1}]}", inFile.router()));
            containers.set(inFile.router(), container);
        }
        return new Markers(new SetUp(id, containers, List.of()));
    }

    boolean isServedBy(FleetNode host, int owner, FleetClient cdn) {
        return ofNode(owner)
                .allMatch(marker -> cdn.ask(host, marker.visit()).container().equals(marker.router()));
    }

    /** A node reports its PROXY hop a moment before its Traefik has loaded the routers for it. */
    boolean isServedByProxyHop(FleetNode node, int owner, FleetClient cdn) {
        return ofNode(owner).allMatch(marker -> {
            ClientResponse response = cdn.ask(node, marker.visit());
            return response.container().equals(marker.router())
                    && !response.seen("x-forwarded-for").endsWith(node.privateAddress());
        });
    }

    /** A node reports a refusal before it has written the router for it, and before its Traefik has loaded that. */
    boolean isRefusedBy(FleetNode node, int owner, FleetClient cdn) {
        return ofNode(owner).allMatch(marker -> {
            try {
                return Discovered.at(node).refuses(marker.host())
                        && Files.readString(node.outrider().rendered()).contains(":closed:" + marker.host())
                        && cdn.ask(node, marker.visit()).status() == 418;
            } catch (IOException notWrittenYet) {
                return false;
            }
        });
    }

    private Stream<Marker> ofNode(int node) {
        return Stream.of(labelled(setUp.id(), node), inFile(setUp.id(), node));
    }

    private static Marker labelled(String id, int node) {
        return new Marker(id + "-r" + node + "1", id + "abc".charAt(node - 1) + ".example.org");
    }

    private static Marker inFile(String id, int node) {
        return new Marker(id + "-r" + node + "2", id + "def".charAt(node - 1) + ".example.org");
    }
}
