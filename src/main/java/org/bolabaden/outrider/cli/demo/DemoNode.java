package org.bolabaden.outrider.cli.demo;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bolabaden.outrider.support.names.Endpoint;
import org.bolabaden.outrider.support.process.NativeImageDetector;

/**
 * One of the demo's nodes.
 *
 * @param number from 1 to 3
 * @param directory its configuration directory
 */
record DemoNode(int number, Path directory) {
    static final int EDGE_PORT = 8000;
    private static final int API_PORTS = 9180;
    // A killed backend stays down long enough for the user to watch the failover.
    private static final Duration BACKEND_BACK_AFTER = Duration.ofSeconds(8);
    private static final Duration DAEMON_BACK_AFTER = Duration.ofSeconds(3);

    static List<DemoNode> three(Path directory) {
        return Stream.of(1, 2, 3)
                .map(number -> new DemoNode(number, directory.resolve("node" + number)))
                .toList();
    }

    /** The beginning of the services.yaml that all of these nodes read. */
    static String registry(List<DemoNode> nodes) {
        return nodes.stream()
                .map(node -> "  %s: {address: %s}\n".formatted(node.name(), node.address()))
                .collect(Collectors.joining("", "version: 1\nnodes:\n", ""));
    }

    String name() {
        return "node" + number;
    }

    String address() {
        return "127.0.1." + number;
    }

    /**
     * Linux gives every connection to a loopback address the source 127.0.0.1. The HTTP interfaces listen there, so
     * that the nodes know that address as each other's.
     */
    Endpoint api() {
        return new Endpoint("127.0.0.1", API_PORTS + number);
    }

    /** Returns the places at which the node listens: its HTTP interface, and these ports of its address. */
    Stream<Endpoint> endpoints(List<Integer> ports) {
        return Stream.concat(Stream.of(api()), ports.stream().map(port -> new Endpoint(address(), port)));
    }

    /** The lines of this node's watcher.yaml that do not depend on the proxy. */
    String watcher(List<DemoNode> all) {
        String peers = all.stream()
                .filter(node -> !node.equals(this))
                .map(node -> "{node: %s, url: \"http://%s\"}".formatted(node.name(), node.api()))
                .collect(Collectors.joining(", "));
        return """
                node: %s
                public: false
                source: ../services.yaml
                state_dir: state
                api: {listen: "%s"}
                peers: {list: [%s]}
                """.formatted(name(), api(), peers);
    }

    /** Returns a regular expression for this node in an event or a metric, which have its name or its address. */
    String pattern() {
        return "(" + name() + "|" + address() + ")";
    }

    Path haproxySocket() {
        return directory.resolve("haproxy.sock");
    }

    Path dockerSocket() {
        return directory.resolve("docker.sock");
    }

    /** The backend of that name answers slowly while this file exists. */
    Path slowFile(String backend) {
        return directory.resolve(backend + ".slow");
    }

    /**
     * Removes what the programs of an earlier demo have stored. Outrider would rightly refuse the first primary as a
     * stale one.
     */
    void forgetEarlierRun(String slowBackend) throws IOException {
        for (String stored : List.of(
                "state", DemoRedis.NAME, "conf.d/outrider.cfg", "dynamic/outrider.yaml", "dynamic/outrider-hop.yaml")) {
            DemoFiles.remove(directory.resolve(stored));
        }
        DemoFiles.remove(slowFile(slowBackend));
    }

    /** What the demo calls a process of this node. */
    String job(String what) {
        return what + "@" + name();
    }

    DemoProcesses.Job outrider() {
        return daemon("outrider", with("run", "--config", directory.toString()));
    }

    DemoProcesses.Job daemon(String what, List<String> command) {
        return new DemoProcesses.Job(job(what), command, directory.resolve(what + ".log"), DAEMON_BACK_AFTER);
    }

    /** A server that answers with this node's name. */
    DemoProcesses.Job backend(String what, String address, int port) {
        return server(
                what,
                with(
                        "demo-backend",
                        "--address=" + address,
                        "--port=" + port,
                        "--name=" + name(),
                        "--slow-file=" + slowFile(what)));
    }

    /** A process whose death causes a failover. */
    DemoProcesses.Job server(String what, List<String> command) {
        return new DemoProcesses.Job(job(what), command, directory.resolve(what + ".log"), BACKEND_BACK_AFTER);
    }

    /** How this very program is started again with other arguments: the executable, or java with the same options. */
    private static List<String> with(String... arguments) {
        ProcessHandle.Info self = ProcessHandle.current().info();
        List<String> command = new ArrayList<>();
        command.add(self.command().orElseThrow());
        if (!NativeImageDetector.IS_NATIVE) {
            List<String> given = List.of(self.arguments().orElse(new String[0]));
            int jar = given.indexOf("-jar");
            if (jar < 0) {
                throw new IllegalStateException("started without -jar: use ./outrider demo");
            }
            command.addAll(given.subList(0, jar + 2));
        }
        command.addAll(List.of(arguments));
        return command;
    }
}
