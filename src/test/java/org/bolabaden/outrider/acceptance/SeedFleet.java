package org.bolabaden.outrider.acceptance;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.bolabaden.outrider.endtoend.rig.Daemon;
import org.bolabaden.outrider.endtoend.rig.Fleet;
import org.bolabaden.outrider.endtoend.rig.FleetNode;

/** The nodes of {@link SeedStories} for other tests. They have no repository, name server, CA or clients. */
public final class SeedFleet {
    private final Map<FleetNode, SeedsNode> nodes = new LinkedHashMap<>();

    /** Writes the files of node1, node2 and node3, which will run that command as Outrider. */
    public SeedFleet(Fleet fleet, List<String> outrider) throws IOException {
        for (FleetNode host : fleet.nodes()) {
            nodes.put(host, new SeedsNode(host, fleet.nodes(), outrider));
            Files.writeString(etc(host, "bolabaden/services.yaml"), new SeedSetUp().registry(3));
            Files.writeString(etc(host, "resolv.conf"), "nameserver 127.0.0.1\n");
        }
    }

    /** That place below the node's /etc, as the test sees it. */
    public Path etc(FleetNode host, String place) {
        return nodes.get(host).etc(place);
    }

    /** The node's programs beside Outrider, by their names. */
    public Map<String, Daemon> programs(FleetNode host) {
        SeedsNode node = nodes.get(host);
        Map<String, Daemon> programs = new TreeMap<>();
        node.stack().forEach(name -> programs.put(name, node.program(name)));
        programs.put(application(node), node.program(application(node)));
        return programs;
    }

    public void start() {
        nodes.values().forEach(node -> node.program(application(node)).start());
        SeedSetUp.start(List.copyOf(nodes.values()));
    }

    private static String application(Node node) {
        return node.name().equals("node3") ? "dozzle" : "site";
    }
}
