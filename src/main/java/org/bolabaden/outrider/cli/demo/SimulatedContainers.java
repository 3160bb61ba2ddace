package org.bolabaden.outrider.cli.demo;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.Set;
import org.bolabaden.outrider.cli.demo.FakeDockerApi.Container;

/**
 * Does Docker's work on one node: runs a backend for each file of labels, at an address of its own, and lists those
 * that listen or have crashed.
 */
final class SimulatedContainers {
    static final int PORT = 8081;
    private static final Duration PACE = Duration.ofMillis(200);
    private static final int CONNECT_MS = 1_000;

    private final DemoNode node;
    private final DemoProcesses processes;
    private final FakeDockerApi docker;
    private final Map<String, String> addresses = new HashMap<>();
    private int started;

    SimulatedContainers(DemoNode node, DemoProcesses processes, FakeDockerApi docker) {
        this.node = node;
        this.processes = processes;
        this.docker = docker;
    }

    /** What the demo calls a container's process. The prefix keeps it apart from the node's Traefik and Outrider. */
    static String job(String container) {
        return "container-" + container;
    }

    /** Starts a backend for each file of labels, and then watches for changes of these files. */
    void start() throws IOException {
        follow();
        Thread.ofVirtual().name("demo-containers").start(() -> {
            try {
                while (!processes.isStopping()) {
                    Thread.sleep(PACE);
                    follow();
                }
            } catch (InterruptedException stopped) {
                Thread.currentThread().interrupt();
            } catch (IOException failed) {
                processes.say("%s cannot start any more containers: %s".formatted(node.name(), failed.getMessage()));
            }
        });
    }

    private void follow() throws IOException {
        Map<String, Map<String, String>> desired = ContainerLabelFileReader.read(node);
        Set<String> removed = new HashSet<>(addresses.keySet());
        removed.removeAll(desired.keySet());
        List<Container> present = new ArrayList<>();
        for (Map.Entry<String, Map<String, String>> file : desired.entrySet()) {
            String address = addressOf(file.getKey());
            boolean runs = listens(address);
            OptionalInt exitCode = runs ? OptionalInt.empty() : processes.lastExitCode(node.job(job(file.getKey())));
            if (runs || exitCode.isPresent()) {
                present.add(new Container(file.getKey(), address, file.getValue(), exitCode));
            }
        }
        docker.list(present);
        for (String name : removed) {
            addresses.remove(name);
            processes.stop(node.job(job(name)));
        }
    }

    /** Starts the container if it is new. */
    private String addressOf(String name) throws IOException {
        String address = addresses.get(name);
        if (address == null) {
            address = "127.%d.%d.%d".formatted(10 + node.number(), started / 250 % 250, started % 250 + 1);
            started++;
            addresses.put(name, address);
            processes.start(node.backend(job(name), address, PORT));
        }
        return address;
    }

    private static boolean listens(String address) {
        try (Socket socket = new Socket()) {
            socket.connect(new InetSocketAddress(address, PORT), CONNECT_MS);
            return true;
        } catch (IOException refused) {
            return false;
        }
    }
}
