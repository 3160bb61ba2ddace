package org.bolabaden.outrider.blackbox;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * An isolated network of kernel namespaces. The hosts share one switch, which is also their gateway (10.99.0.1) and
 * refuses every connection. Needs root. It does not touch the machine's own network, and closing removes all of it.
 */
public final class Namespaces implements AutoCloseable {
    public static final String GATEWAY = "10.99.0.1";

    private static final AtomicInteger COUNT = new AtomicInteger();

    private final String prefix = "or" + ProcessHandle.current().pid() + "x" + COUNT.getAndIncrement();
    private final List<String> names = new ArrayList<>();
    private final List<Process> processes = new ArrayList<>();
    private final Map<String, NamespaceClient> clients = new ConcurrentHashMap<>();

    public Namespaces() {
        assumeTrue(
                "root".equals(System.getProperty("user.name")),
                "network namespaces need root: run as root to test this");
        assumeTrue(run("ip", "netns", "list") == 0, "network namespaces need the program 'ip' of iproute2");
        assumeTrue(create("lan"), "this machine lets nobody make a network namespace");
        require("-n", name("lan"), "link", "add", "switch", "type", "bridge");
        require("-n", name("lan"), "addr", "add", GATEWAY + "/24", "dev", "switch");
        require("-n", name("lan"), "link", "set", "switch", "up");
        // A new namespace copies this setting from the machine, where Docker or Podman may have switched it on.
        require(on("lan", List.of("sysctl", "-qw", "net.ipv4.ip_forward=0")));
    }

    private String name(String host) {
        return prefix + host;
    }

    private boolean create(String host) {
        if (run("ip", "netns", "add", name(host)) != 0) {
            return false;
        }
        names.add(name(host));
        return run("ip", "-n", name(host), "link", "set", "lo", "up") == 0;
    }

    /** A host at 10.99.0.{@code number}, plugged in. */
    public Namespaces host(String host, int number) {
        if (!create(host)) {
            throw new AssertionError("no namespace for " + host);
        }
        require("link", "add", "eth0", "netns", name(host), "type", "veth", "peer", "name", host, "netns", name("lan"));
        require("-n", name(host), "addr", "add", "10.99.0." + number + "/24", "dev", "eth0");
        require("-n", name("lan"), "link", "set", host, "up");
        plug(host);
        linkUp(host);
        return this;
    }

    /** Adds an address to the host. Other hosts reach it by using this host as their gateway. */
    public void address(String host, String address) {
        require("-n", name(host), "addr", "add", address + "/32", "dev", "lo");
    }

    /** Connects this switch to a bridge in the network namespace of that process. */
    public void join(String pid, String otherSwitch) {
        require(
                "link",
                "add",
                "others",
                "netns",
                name("lan"),
                "type",
                "veth",
                "peer",
                "name",
                "outrider",
                "netns",
                pid);
        require("-n", name("lan"), "link", "set", "others", "master", "switch", "up");
        require(List.of("nsenter", "-t", pid, "-n", "ip", "link", "set", "outrider", "master", otherSwitch, "up"));
    }

    /** Takes the host's link down. The host notices at once, and loses its routes. */
    public void linkDown(String host) {
        require("-n", name(host), "link", "set", "eth0", "down");
    }

    /** The link is up again, with the route that a network manager would set. */
    public void linkUp(String host) {
        require("-n", name(host), "link", "set", "eth0", "up");
        require("-n", name(host), "route", "replace", "default", "via", GATEWAY);
    }

    /** Makes the switch silently drop all packets from and to the host. */
    public void unplug(String host) {
        require("-n", name("lan"), "link", "set", host, "nomaster");
    }

    public void plug(String host) {
        require("-n", name("lan"), "link", "set", host, "master", "switch");
    }

    /** Silently drops the packets that the host receives from the address. Packets to the address still arrive. */
    public void deafen(String host, String address) {
        require(on(host, List.of("iptables", "-w", "-A", "INPUT", "-s", address, "-j", "DROP")));
    }

    public void undeafen(String host, String address) {
        require(on(host, List.of("iptables", "-w", "-D", "INPUT", "-s", address, "-j", "DROP")));
    }

    /** Limits the host's outgoing traffic to that rate, such as {@code 200kbit}. */
    public void slow(String host, String rate) {
        require(on(
                host,
                List.of(
                        "tc", "qdisc", "add", "dev", "eth0", "root", "tbf", "rate", rate, "burst", "3000", "latency",
                        "3s")));
    }

    public void unslow(String host) {
        require(on(host, List.of("tc", "qdisc", "del", "dev", "eth0", "root")));
    }

    /** The file that stands for the host's namespace, for {@code setns}. */
    public Path file(String host) {
        return Path.of("/run/netns", name(host));
    }

    /** Runs {@code ip} with those arguments on the host; it has to succeed. */
    public void ip(String host, String arguments) {
        require(("-n " + name(host) + " " + arguments).split(" "));
    }

    /** The command, as run on that host. */
    public List<String> on(String host, List<String> command) {
        List<String> there = new ArrayList<>(List.of("ip", "netns", "exec", name(host)));
        there.addAll(command);
        return there;
    }

    /** Runs the command on the host until it is stopped or the network is closed. Its output goes to the file. */
    public Process start(String host, Path output, String... command) {
        try {
            Process process = new ProcessBuilder(on(host, List.of(command)))
                    .redirectErrorStream(true)
                    .redirectOutput(output.toFile())
                    .start();
            processes.add(process);
            return process;
        } catch (IOException failed) {
            throw new AssertionError(failed);
        }
    }

    /** Accepts connections on that host and port. */
    public void serve(String host, int port) {
        try {
            processes.add(new ProcessBuilder(on(
                            host, List.of("socat", "-u", "TCP-LISTEN:" + port + ",fork,reuseaddr", "OPEN:/dev/null")))
                    .redirectErrorStream(true)
                    .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                    .start());
        } catch (IOException failed) {
            throw new AssertionError(failed);
        }
    }

    /** Sends a GET request from that host. */
    public Sidecar.Response get(String host, String url, String accept) {
        return get(host, url, Map.of("Accept", accept));
    }

    public Sidecar.Response get(String host, String url, Map<String, String> headers) {
        return clientOn(host).ask("GET", url, headers, "");
    }

    /** Sends a request with that method and body from that host. */
    public Sidecar.Response send(String host, String method, String url, String body) {
        return clientOn(host).ask(method, url, Map.of("Accept", "*/*"), body);
    }

    private NamespaceClient clientOn(String host) {
        return clients.computeIfAbsent(host, _ -> new NamespaceClient(file(host)));
    }

    private static void require(String... ip) {
        List<String> command = new ArrayList<>(List.of("ip"));
        command.addAll(List.of(ip));
        require(command);
    }

    private static void require(List<String> command) {
        if (run(command.toArray(String[]::new)) != 0) {
            throw new AssertionError("failed: " + String.join(" ", command));
        }
    }

    private static int run(String... command) {
        try {
            Process process = new ProcessBuilder(command)
                    .redirectErrorStream(true)
                    .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                    .start();
            if (!process.waitFor(10, TimeUnit.SECONDS)) {
                process.destroyForcibly();
                return -1;
            }
            return process.exitValue();
        } catch (IOException notThere) {
            return -1;
        } catch (InterruptedException stopped) {
            throw new AssertionError(stopped);
        }
    }

    @Override
    public void close() {
        for (Process process : processes) {
            process.descendants().forEach(ProcessHandle::destroyForcibly);
            process.destroyForcibly();
        }
        clients.values().forEach(NamespaceClient::close);
        // Deleting a namespace also deletes its veth pairs, at both ends.
        names.reversed().forEach(name -> run("ip", "netns", "del", name));
    }
}
