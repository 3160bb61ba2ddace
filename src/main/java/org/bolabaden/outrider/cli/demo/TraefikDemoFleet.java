package org.bolabaden.outrider.cli.demo;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * Nodes with a Traefik each, which serve each other's applications by discovery.
 *
 * @param haproxy the program for the PROXY hop; empty if this machine has none
 */
record TraefikDemoFleet(Path traefik, Optional<Path> haproxy, Path directory, List<DemoNode> nodes)
        implements DemoFleet {
    @Override
    public List<Integer> ports() {
        return List.of(
                DemoNode.EDGE_PORT,
                TraefikDemoConfigWriter.TRAEFIK_API_PORT,
                TraefikDemoConfigWriter.HAPROXY_PORT,
                TraefikDemoConfigWriter.HOP_PORT);
    }

    @Override
    public void start(DemoProcesses processes, Optional<DemoRedis> redis) throws IOException {
        TraefikDemoConfigWriter.writeRegistry(directory, nodes, redis);
        for (DemoNode node : nodes) {
            TraefikDemoConfigWriter.writeLabels(node);
            TraefikDemoConfigWriter.writeWatcher(node, nodes, haproxy.isPresent());
            if (haproxy.isPresent()) {
                processes.start(node.daemon("haproxy", TraefikDemoConfigWriter.writeHaproxy(node, haproxy.get())));
            }
            FakeDockerApi docker = new FakeDockerApi(node.address(), node.dockerSocket());
            new SimulatedContainers(node, processes, docker).start();
            Path config = TraefikDemoConfigWriter.writeTraefik(node, docker.endpoint());
            processes.start(node.daemon("traefik", List.of(traefik.toString(), "--configFile=" + config)));
            processes.start(node.outrider());
        }
    }

    @Override
    public String introduction() {
        return "Three nodes run on this machine, each with Outrider%s. The sites have Traefik labels."
                .formatted(haproxy.isPresent() ? ", Traefik and HAProxy" : " and Traefik");
    }

    @Override
    public String thingsToTry(DemoProcesses processes) {
        return """
                  Start blog.local on node2. No Docker runs here: a file of labels stands for a container.
                    sed s/wiki/blog/g %1$s/node1/containers/wiki.labels > %1$s/node2/containers/blog.labels
                  Move dozzle.local from node3 to node1.
                    mv %1$s/node3/containers/dozzle.labels %1$s/node1/containers/
                """.formatted(DemoFiles.forShell(directory));
    }

    @Override
    public String siteJob() {
        return SimulatedContainers.job("demo");
    }

    @Override
    public String firstEvent() {
        return "route_found wiki.local";
    }

    @Override
    public List<String> hosts() {
        return ContainerLabelFileReader.hosts(nodes);
    }
}
