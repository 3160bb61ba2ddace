package org.bolabaden.outrider.acceptance;

import java.io.IOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.bolabaden.outrider.endtoend.rig.Fleet;
import org.bolabaden.outrider.endtoend.rig.InstalledNode;
import org.bolabaden.outrider.endtoend.rig.Installer;

/** The files that the installer writes with the profiles {@code edge} and {@code redis}. */
final class InstallersSetUp implements SetUp {
    private final Installer installer =
            new Installer().with("--domain=" + TestCluster.SITE, "--profiles=edge redis", "--set=REGISTRY=own");
    private final List<InstallersNode> nodes = new ArrayList<>();
    private String seededRegistry;

    @Override
    public String name() {
        return "acceptance";
    }

    @Override
    public List<Node> install(Fleet fleet, String repository, PublicDns dns, PebbleCa ca) throws IOException {
        fleet.install(installer.ordering(ca.roots()));
        seededRegistry = Files.readString(fleet.node(1).installed().path(InstalledNode.ETC + "/services.yaml"));
        fleet.nodes().forEach(host -> nodes.add(new InstallersNode(host)));
        nodes.forEach(node -> node.configure(repository, dns));
        nodes.get(1).fakeClock();
        return List.copyOf(nodes);
    }

    @Override
    public void start(Fleet fleet) {
        nodes.forEach(InstallersNode::mountDisks);
        fleet.start();
    }

    /**
     * The registry that the installer has begun, with the site, and with Dozzle on these nodes. Both also serve plain
     * HTTP.
     */
    @Override
    public String registry(int... dozzle) {
        return seededRegistry
                + """
            http:
              bolabaden.org:
                aliases: [www.bolabaden.org]
                https: {required: false}
                check: {path: /_healthz, expect: {status: 200, body: ok}}
                backends:
                  - {host: node1, port: 8080}
                  - {host: node2, port: 8080}
              dozzle.bolabaden.org:
                https: {required: false}
                backends:
            %s
            """.formatted(IntStream.of(dozzle)
                        .mapToObj(number -> "      - {host: node" + number + ", port: " + Node.DOZZLE + "}")
                        .collect(Collectors.joining("\n")));
    }

    @Override
    public String redisPassword() {
        return installer.redisPassword();
    }

    @Override
    public int statusOfWww() {
        return 200;
    }
}
