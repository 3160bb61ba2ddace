package org.bolabaden.outrider.deployment;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import org.awaitility.core.ThrowingRunnable;
import org.bolabaden.outrider.blackbox.Artefact;
import org.bolabaden.outrider.blackbox.Debian;
import org.bolabaden.outrider.blackbox.InternalErrors;
import org.bolabaden.outrider.blackbox.Namespaces;
import org.bolabaden.outrider.support.process.Programs;

/**
 * Hosts on which the installer's scripts run as root and without {@code --root}. Each has its own network, processes,
 * {@code /etc}, {@code /var/lib} and sshd, and a stand-in for Docker: see {@code host.sh} and {@code docker.py} in the
 * resources.
 */
final class InstallerHosts implements AutoCloseable {
    /** Makes the first node of a fleet. Its certificate authority is a closed port. */
    static final String BOOTSTRAP =
            "/run/checkout/helm-free-deploy/bootstrap.sh --no-input --private --domain example.org"
                    + " --email admin@example.org --authority https://localhost:9/directory --image example.org/outrider-edge:1";

    /** Has a node publish a fixed address. Its name server is a closed port. */
    static final String PUBLISH = """
            echo 'key "outrider" { algorithm hmac-sha256; secret "b3V0cmlkZXIncyBrZXkgZm9yIGEgdGVzdCBvZiBETlM="; };' >/run/dns_key
            install -m 640 /run/dns_key /etc/bolabaden/secrets; chgrp 65532 /etc/bolabaden/secrets/dns_key
            echo 'dns: {provider: rfc2136, server: "127.0.0.1:9", zone: example.org, key_file: /etc/bolabaden/secrets/dns_key,
              names: [example.org], address: {static: [198.51.100.11, "2001:db8::11"]}}' >>/etc/bolabaden/watcher.yaml
            """;

    private final Path directory;
    private final Path key;
    private final List<Path> logs = new CopyOnWriteArrayList<>();
    private final Namespaces network;

    InstallerHosts(Path directory) {
        Debian.needRoot();
        Debian.need("sshd", "openssh-server");
        this.directory = directory;
        key = directory.resolve("key");
        Debian.succeed(30, "ssh-keygen", "-q", "-t", "ed25519", "-N", "", "-f", key.toString());
        network = new Namespaces();
    }

    /** A host whose process 1 is that process. */
    record Host(ProcessHandle init) {
        /** Runs the script as root, and stops at its first failed command. */
        Debian.Ended tries(String script) {
            return Debian.run(
                    600,
                    "nsenter",
                    "--target=" + init.pid(),
                    "--mount",
                    "--net",
                    "--pid",
                    "--uts",
                    "/usr/bin/env",
                    "-i",
                    "--default-signal",
                    "PATH=/usr/local/bin:" + Programs.pathOfHosts(),
                    "bash",
                    "-ec",
                    script);
        }

        /** The same for a script that has to succeed. Returns what it printed. */
        String sh(String script) {
            Debian.Ended ended = tries(script);
            assertThat(ended.exit()).as(script + "\n" + ended.said()).isZero();
            return ended.said();
        }

        /** Puts the scripts of that commit on the host, and returns {@link #BOOTSTRAP} for them. */
        String bootstrapOf(String commit) {
            Debian.succeed(
                    60,
                    "sh",
                    "-c",
                    "git -c core.autocrlf=false archive $0 helm-free-deploy | tar -x -C /proc/$1/root/run/home",
                    commit,
                    "" + init.pid());
            return BOOTSTRAP.replace("/run/checkout", "/run/home");
        }

        /** Gives the host the coreutils of uutils, as Ubuntu has them, in the release of that suite of Debian. */
        Host withUutils(String suite) {
            Path programs = Debian.cache().resolve("uutils").resolve(suite).resolve("bin");
            assumeTrue(
                    Files.isDirectory(programs) || "true".equals(System.getenv("CI")),
                    "uutils is absent: run .ci/uutils");
            sh("ln -sf %s/* /usr/local/bin; rm -f /usr/local/bin/{hostname,kill,more,uptime}".formatted(programs));
            assertThat(sh("readlink $(command -v install)")).contains("uutils");
            return this;
        }

        void crash() {
            init.destroyForcibly();
        }
    }

    /** Repeats the assertions until they hold. Each try starts programs on a host, so the tries are a second apart. */
    static void eventually(ThrowingRunnable assertions) {
        await().atMost(Duration.ofMinutes(1))
                .pollDelay(Duration.ZERO)
                .pollInterval(Duration.ofSeconds(1))
                .untilAsserted(assertions);
    }

    /** Starts the host nodeNUMBER at 10.99.0.1NUMBER. Only the first one has Outrider's image. */
    Host up(int number) {
        String name = "node" + number;
        Path log = directory.resolve(name + ".log");
        List<String> words = new ArrayList<>(List.of(
                "unshare",
                "--mount",
                "--propagation=private",
                "--uts",
                "--pid",
                "--mount-proc",
                "--kill-child",
                "bash",
                "src/test/resources/deployment/host.sh",
                name,
                key.toString(),
                Debian.cache().resolve("compose/docker-compose").toString(),
                Path.of(System.getProperty("outrider.build.directory", "target"))
                        .toAbsolutePath()
                        .toString(),
                System.getProperty("java.home")));
        words.addAll(Artefact.command());
        Process process = network.host(name, 10 + number).start(name, log, words.toArray(String[]::new));
        await().atMost(Duration.ofSeconds(60))
                .until(() -> !process.isAlive() || Deployment.text(log).contains("ready"));
        Host host =
                new Host(process.children().findFirst().orElseThrow(() -> new AssertionError(Deployment.text(log))));
        process.children()
                .forEach(first -> logs.add(Path.of("/proc/" + first.pid() + "/root/run/docker/outrider.log")));
        if (number == 1) {
            host.sh("docker import build-1 example.org/outrider-edge:1");
        }
        return Optional.ofNullable(System.getProperty("outrider.uutils"))
                .map(host::withUutils)
                .orElse(host);
    }

    @Override
    public void close() {
        for (Path log : logs) {
            InternalErrors.watch(log);
            InternalErrors.unwatch(log);
        }
        network.close();
    }
}
