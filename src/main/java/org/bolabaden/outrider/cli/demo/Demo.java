package org.bolabaden.outrider.cli.demo;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import org.bolabaden.outrider.support.files.ScratchDirectory;
import org.bolabaden.outrider.support.names.Endpoint;
import org.bolabaden.outrider.support.time.Deadline;
import org.jspecify.annotations.Nullable;

/**
 * Runs the demo: starts three nodes on this machine, gives the tour, shows who answers while the user plays, and stops
 * them.
 */
public final class Demo {
    /** How long an application that was slowed down needs for a page. */
    public static final Duration SLOW_RESPONSE = Duration.ofMillis(250);

    private static final Duration POLL = Duration.ofMillis(500);

    private final DemoOutput out;
    private final Options options;
    private final DemoProcesses processes;
    private volatile boolean keepsFiles;

    /**
     * What the user has asked for.
     *
     * @param directory where the files go; null for a temporary directory, which is removed in the end unless a step
     *     failed
     * @param seconds how long the demo runs at most; 0 for no limit
     * @param proxy the nodes' proxy; null for Traefik if this machine has it, else HAProxy
     * @param once whether the demo ends after the tour
     */
    public record Options(
            @Nullable Path directory, int seconds, @Nullable DemoProxyKind proxy, boolean once) {}

    /** How the demo has ended. It has printed the reason. */
    public enum Outcome {
        FINE,
        TOUR_FAILED,
        NOT_STARTED
    }

    /** Creates the demo without starting it. */
    public Demo(PrintWriter writer, Options options) {
        this.options = options;
        out = new DemoOutput(writer);
        processes = new DemoProcesses(out::printWithTime);
        keepsFiles = options.directory() != null;
    }

    /** Runs the demo until it ends. Its processes are stopped when this program exits. */
    public Outcome run() throws IOException, InterruptedException {
        Path given = options.directory();
        Path directory = (given == null ? ScratchDirectory.create("outrider-demo-") : Files.createDirectories(given))
                .toAbsolutePath();
        Runtime.getRuntime().addShutdownHook(Thread.ofPlatform().unstarted(() -> end(directory)));
        InstalledPrograms programs = InstalledPrograms.find();
        List<DemoNode> nodes = DemoNode.three(directory);
        Optional<DemoFleet> fleet = fleet(programs, directory, nodes);
        Optional<DemoRedis> redis = programs.whyNoRedis().isEmpty()
                ? programs.redis().map(program -> new DemoRedis(program, nodes))
                : Optional.empty();
        if (fleet.isEmpty()
                || !areFree(nodes, fleet.get().ports())
                || (redis.isPresent() && !areFree(nodes, DemoRedis.PORTS))) {
            return Outcome.NOT_STARTED;
        }
        out.print(fleet.get().introduction());
        if (redis.isPresent()) {
            out.print("Each node also has a Redis and a Sentinel.");
        }
        return show(RunningDemo.start(fleet.get(), redis, processes), programs, directory);
    }

    private Optional<DemoFleet> fleet(InstalledPrograms programs, Path directory, List<DemoNode> nodes) {
        if (options.proxy() != DemoProxyKind.haproxy) {
            if (programs.traefik().isPresent()) {
                return Optional.of(
                        new TraefikDemoFleet(programs.traefik().get(), programs.haproxy(), directory, nodes));
            }
            out.print("demo: " + InstalledPrograms.NO_TRAEFIK);
        }
        if (options.proxy() == DemoProxyKind.traefik) {
            return Optional.empty();
        }
        if (programs.haproxy().isEmpty()) {
            out.print("demo: " + InstalledPrograms.NO_HAPROXY
                    + ", so the nodes have no proxy: install the package haproxy");
        }
        return programs.haproxy().map(haproxy -> new HaproxyDemoFleet(haproxy, directory, nodes));
    }

    private Outcome show(RunningDemo demo, InstalledPrograms programs, Path directory)
            throws IOException, InterruptedException {
        Deadline deadline = Deadline.after(
                options.seconds() == 0 ? ChronoUnit.FOREVER.getDuration() : Duration.ofSeconds(options.seconds()));
        boolean passed = new Tour(demo, out, deadline).run(programs);
        Path logs = directory.resolve("node*/*.log");
        if (!passed && !deadline.hasPassed()) {
            keepsFiles = true;
            out.print("\nThe tour has failed. The logs stay in " + logs + ".");
        }
        if (options.once()) {
            return passed ? Outcome.FINE : Outcome.TOUR_FAILED;
        }
        if (!deadline.hasPassed()) {
            processes.startKilled();
            out.print("\n" + demo.invitation() + "\nLogs are in " + logs + ". Ctrl-C stops everything.\n");
            watch(demo, deadline);
        }
        return Outcome.FINE;
    }

    private void watch(RunningDemo demo, Deadline deadline) throws InterruptedException {
        String last = "";
        while (!deadline.hasPassed()) {
            String table = demo.respondingNodes().text();
            // The pause comes first, so that the requests that Ctrl-C has broken are not shown.
            Thread.sleep(POLL);
            if (!table.equals(last)) {
                out.printWithTime("which node answers:\n" + table);
            }
            last = table;
        }
    }

    private void end(Path directory) {
        if (processes.hasStarted()) {
            out.printLast("\nStopping the nodes.");
        }
        processes.close();
        try {
            if (!keepsFiles) {
                DemoFiles.remove(directory);
            }
        } catch (IOException left) {
            throw new UncheckedIOException("cannot remove " + directory, left);
        }
    }

    private boolean areFree(List<DemoNode> nodes, List<Integer> ports) {
        for (DemoNode node : nodes) {
            for (Endpoint endpoint : node.endpoints(ports).toList()) {
                try (ServerSocket socket = new ServerSocket()) {
                    socket.setReuseAddress(true);
                    socket.bind(new InetSocketAddress(endpoint.host(), endpoint.port()));
                } catch (IOException inUse) {
                    out.print(
                            "demo: " + endpoint + " is in use: stop the other demo, or the program that listens there");
                    return false;
                }
            }
        }
        return true;
    }
}
