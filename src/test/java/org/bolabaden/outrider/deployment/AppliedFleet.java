package org.bolabaden.outrider.deployment;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.bolabaden.outrider.blackbox.Debian;
import org.bolabaden.outrider.deployment.InstallerHosts.Host;
import org.bolabaden.outrider.endtoend.rig.NodeTraefik;

/**
 * Three installed nodes on which {@code outrider apply} takes seconds, and can be cut off at any step. The scripts, ssh
 * and Traefik are real, but no sidecar runs: see {@code traefik-docker.sh} in the resources. {@code ABadEdit} and
 * {@code ConfiguredOnce} have whole nodes.
 */
final class AppliedFleet implements AutoCloseable {
    static final List<Integer> NODES = List.of(1, 2, 3);
    static final String STATIC = "traefik/traefik.yml";
    private static final String SET_UP = """
            cd /run/docker
            script() { printf '#!/bin/bash\\n%%s\\n' "$2" >"$1"; chmod +x "$1"; }
            install '%1$s' /usr/local/bin/docker
            ln -s '%2$s' traefik
            ln -s bolabaden/traefik /etc/traefik
            touch outrider.log
            script ask '%3$s'
            script site 'curl -skf -m 5 -o /dev/null --resolve site.example.org:443:127.0.0.1 https://site.example.org/'
            script step 'read -r left 2>/dev/null </run/docker/steps || exit 0
                case $left in 1 | "${1:-}") rm /run/docker/steps && /run/docker/ask cut </dev/null ;; [0-9]*) echo $((left - 1)) >/run/docker/steps ;; esac
                exit 0'
            script /usr/local/bin/mv '/run/docker/step; /bin/mv "$@" && /run/docker/step'
            # Only a sidecar needs these pauses to notice a fault.
            script /usr/local/bin/sleep 'case $1 in 1 | 2 | 8) set -- 0 ;; 3) set -- 1 ;; esac; exec /bin/sleep "$1"'

            PEERS_TOKEN=the-token-of-all-three-nodes REDIS_PASSWORD=unused %4$s --set ADDRESS_GUARD=no \\
                --nodes 'node1.example.org=10.99.0.11 node2.example.org=10.99.0.12 node3.example.org=10.99.0.13'
            echo 'http: {routers: {site: {rule: "Host(`site.example.org`)", service: ping@internal}}}' >site.yaml
            install -o 65532 -m 644 site.yaml /etc/traefik/dynamic/bolabaden.yaml
            mkdir /run/docker/elsewhere
            until ./site; do sleep 0.1; done
            """;

    /** How a run is cut off. */
    enum Cut {
        /** Ctrl-C on the node where the command was typed. */
        INT,
        /** That node's terminal is lost. */
        HUP,
        /** Every program of a node dies, and its Traefik starts again on the files of that moment. */
        POWER
    }

    private final InstallerHosts hosts;
    private final CommandsOfHosts commands;
    private final List<Host> nodes;
    private final boolean todays;
    private final Object cutting = new Object();
    private volatile Runnable cut = () -> {};
    private volatile boolean wasCut;

    /** @param release the commit whose scripts the nodes get; empty for today's */
    AppliedFleet(Path directory, Optional<String> release) throws IOException {
        todays = release.isEmpty();
        hosts = new InstallerHosts(directory);
        Path socket = directory.resolve("commands");
        commands = new CommandsOfHosts(socket, () -> cut.run());
        try {
            nodes = IntStream.rangeClosed(1, 3).mapToObj(hosts::up).toList();
            nodes.parallelStream()
                    .forEach(node -> node.sh(SET_UP.formatted(
                            Path.of("src/test/resources/deployment/traefik-docker.sh")
                                    .toAbsolutePath(),
                            NodeTraefik.program("3.7"),
                            CommandsOfHosts.client(socket),
                            release.map(node::bootstrapOf).orElse(InstallerHosts.BOOTSTRAP))));
        } catch (RuntimeException | AssertionError failed) {
            close();
            throw failed;
        }
    }

    boolean hasTodaysScripts() {
        return todays;
    }

    Host node(int number) {
        return nodes.get(number - 1);
    }

    /** Returns a path below that node's /etc/bolabaden. */
    Path file(int node, String file) {
        return Path.of("/proc/" + node(node).init().pid() + "/root/etc/bolabaden", file);
    }

    Optional<String> read(int node, String file) {
        return Optional.of(file(node, file)).filter(Files::exists).map(Deployment::text);
    }

    void write(int node, String file, String text) throws IOException {
        Files.writeString(file(node, file), text);
    }

    /** With that edit, Traefik starts and is healthy, but has no router. */
    void hideRouters(int node) {
        node(node).sh("sed -i s,/etc/traefik/dynamic,/run/docker/elsewhere, /etc/bolabaden/" + STATIC);
    }

    /** Makes {@link #hideRouters} harmless on that node alone. */
    void tolerateHiddenRouters(int node) {
        node(node).sh("cp /run/docker/site.yaml /run/docker/elsewhere");
    }

    /** Undoes {@link #hideRouters} and {@link #tolerateHiddenRouters}. */
    void showRouters(int node) {
        node(node).sh("""
                sed -i s,/run/docker/elsewhere,/etc/traefik/dynamic, /etc/bolabaden/traefik/traefik.yml
                /var/lib/bolabaden/bundle/helm-free-deploy/bootstrap.sh --no-input
                rm /run/docker/elsewhere/site.yaml
                """);
    }

    boolean serves(int node) {
        return node(node)
                        .tries("for _ in {1..30}; do /run/docker/site && exit; sleep 0.1; done; exit 1")
                        .exit()
                == 0;
    }

    /** Returns true if the node's Traefik has started with the present traefik.yml. */
    boolean runsItsSettings(int node) {
        return node(node)
                        .tries("cmp /run/docker/started.yml /etc/traefik/traefik.yml")
                        .exit()
                == 0;
    }

    /** Returns how the settings of the node's running Traefik differ from its file, and the end of its log. */
    String describeTraefik(int node) {
        return node(node)
                .tries("diff /run/docker/started.yml /etc/traefik/traefik.yml || true; tail /run/docker/traefik.log")
                .said();
    }

    /** Types the command on that node, while ssh does not reach those. */
    Debian.Ended apply(int node, List<Integer> missed, String... options) {
        missed.forEach(other -> node(other).sh("iptables -A INPUT -p tcp --dport 22 -j REJECT"));
        try {
            return node(node)
                    .tries("exec setsid -w sh -c 'echo $$ >/run/docker/typed; exec outrider apply \"$@\"' - "
                            + String.join(" ", options));
        } finally {
            missed.forEach(other -> node(other).sh("iptables -F INPUT"));
        }
    }

    Debian.Ended apply(int node, String... options) {
        return apply(node, List.of(), options);
    }

    /**
     * Types the command, and cuts it off at a moment of the victim's.
     *
     * @param moment {@code restarted} once its Traefik has restarted, {@code judging} once the verdict on that is being
     *     made, or a number of steps. A step is a rename or a command to a container.
     * @return empty if it was cut off, else how it ended
     */
    Optional<Debian.Ended> applyUntil(int node, List<Integer> missed, Cut how, int victim, String moment) {
        wasCut = false;
        cut = () -> {
            synchronized (cutting) {
                wasCut = true;
                if (how == Cut.POWER) {
                    killPrograms(victim);
                } else {
                    node(node).tries("kill -" + how + " -- -$(</run/docker/typed)");
                }
            }
        };
        node(victim).sh("rm -f /run/docker/restarted; echo " + moment + " >/run/docker/steps");
        Debian.Ended ended = apply(node, missed);
        // The command may have ended while the victim's programs are still being killed.
        synchronized (cutting) {
            node(victim).sh("rm -f /run/docker/steps");
        }
        if (wasCut && how == Cut.POWER) {
            node(victim).sh("flock /etc/bolabaden rm -f /run/docker/pid; docker boot");
        }
        return Optional.of(ended).filter(_ -> !wasCut);
    }

    /** Waits for what an interrupted run has left running. */
    void awaitQuiet() {
        nodes.forEach(node -> node.sh("flock /etc/bolabaden true"));
    }

    /** Spares what the host runs after a boot: process 1, its sleep, and the listener of sshd. */
    private void killPrograms(int number) {
        ProcessHandle init = node(number).init();
        Optional<Path> namespace = Optional.of(namespaceOf(init).orElseThrow());
        assertThat(namespace).isNotEqualTo(namespaceOf(ProcessHandle.current()));
        List<ProcessHandle> left;
        do {
            left = ProcessHandle.allProcesses()
                    .filter(process ->
                            !process.equals(init) && namespaceOf(process).equals(namespace))
                    .filter(process -> !commandLine(process).matches("(?s)sleep\0infinity\0|.*\\[listener].*|"))
                    .toList();
            left.forEach(ProcessHandle::destroyForcibly);
        } while (!left.isEmpty());
    }

    private static Optional<Path> namespaceOf(ProcessHandle process) {
        try {
            return Optional.of(Files.readSymbolicLink(Path.of("/proc/" + process.pid() + "/ns/pid")));
        } catch (IOException ended) {
            return Optional.empty();
        }
    }

    private static String commandLine(ProcessHandle process) {
        try {
            return Files.readString(Path.of("/proc/" + process.pid() + "/cmdline"));
        } catch (IOException ended) {
            return "";
        }
    }

    @Override
    public void close() throws IOException {
        try (CommandsOfHosts _ = commands) {
            hosts.close();
        }
    }
}
