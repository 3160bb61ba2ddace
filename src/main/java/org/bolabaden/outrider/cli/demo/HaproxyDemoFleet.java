package org.bolabaden.outrider.cli.demo;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** Nodes with a HAProxy each, whose services are written in services.yaml. */
record HaproxyDemoFleet(Path haproxy, Path directory, List<DemoNode> nodes) implements DemoFleet {
    @Override
    public List<Integer> ports() {
        return List.of(DemoNode.EDGE_PORT, HaproxyDemoConfigWriter.ECHO_PORT);
    }

    @Override
    public void start(DemoProcesses processes, Optional<DemoRedis> redis) throws IOException {
        HaproxyDemoConfigWriter.write(directory, nodes, redis);
        for (DemoNode node : nodes) {
            for (DemoService service : DemoService.on(node)) {
                processes.start(node.backend(service.name(), node.address(), service.port()));
            }
            String config = node.directory().resolve("haproxy.cfg").toString();
            processes.start(node.daemon("haproxy", List.of(haproxy.toString(), "-db", "-f", config)));
            processes.start(node.outrider());
        }
    }

    @Override
    public String introduction() {
        return "Three nodes run on this machine, each with Outrider and HAProxy. One services.yaml lists the sites.";
    }

    @Override
    public String thingsToTry(DemoProcesses processes) {
        return """
                  Kill HAProxy on node2. When it is back, it knows at once which backends are healthy.
                    kill -9 %d
                  Edit %s, for example to take node2 out of demo.local.
                """.formatted(processes.pid(nodes.get(1).job("haproxy")), directory.resolve("services.yaml"));
    }

    @Override
    public String siteJob() {
        return DemoService.SITE.name();
    }

    @Override
    public String firstEvent() {
        return "backend_up " + DemoService.SITE.name();
    }

    @Override
    public List<String> hosts() {
        return List.of(DemoService.SITE.name(), DemoService.DOZZLE.name());
    }
}
