package org.bolabaden.outrider.cli.demo;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The started nodes, as their clients see them.
 *
 * @param redis empty if the demo runs without Redis
 * @param began the {@link System#nanoTime} of the start
 */
record RunningDemo(DemoFleet fleet, Optional<DemoRedisClient> redis, DemoProcesses processes, long began) {
    static RunningDemo start(DemoFleet fleet, Optional<DemoRedis> redis, DemoProcesses processes) throws IOException {
        long began = System.nanoTime();
        for (DemoNode node : fleet.nodes()) {
            node.forgetEarlierRun(fleet.siteJob());
        }
        if (redis.isPresent()) {
            redis.get().start(processes);
        }
        fleet.start(processes, redis);
        return new RunningDemo(fleet, redis.map(DemoRedis::client), processes, began);
    }

    List<DemoNode> nodes() {
        return fleet.nodes();
    }

    /** Returns the sites' host names, and the name of the Redis. */
    List<String> names() {
        return Stream.concat(fleet.hosts().stream(), redis.map(_ -> DemoRedis.NAME).stream())
                .toList();
    }

    /** Requests a site, or writes to the Redis, through that node. */
    DemoResponse ask(DemoNode via, String name) {
        return redis.isPresent() && name.equals(DemoRedis.NAME)
                ? redis.get().write(via)
                : DemoRequestSender.getSite(via, name);
    }

    RespondingNodeTable respondingNodes() {
        return RespondingNodeTable.ask(names(), nodes(), this::ask);
    }

    /** Returns where the user can look, and what to try. */
    String invitation() {
        DemoNode first = nodes().getFirst();
        return """
                The nodes keep running, and the killed servers start again. Status page: http://%s/
                To play, use a second terminal in this directory:
                    curl -H 'Host: dozzle.local' http://%s:%d/
                    ./outrider status --watch --config %s
                  Kill demo.local on node1 again. It comes back by itself.
                    kill -9 %d
                %s""".formatted(
                        first.api(),
                        first.address(),
                        DemoNode.EDGE_PORT,
                        DemoFiles.forShell(first.directory()),
                        processes.pid(first.job(fleet.siteJob())),
                        fleet.thingsToTry(processes));
    }
}
