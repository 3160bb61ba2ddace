package org.bolabaden.outrider.endtoend.docker;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.bolabaden.outrider.blackbox.Debian;
import org.bolabaden.outrider.deployment.ManualSection;
import org.bolabaden.outrider.features.dns.update.CloudflareStandIn;

/** A user who types the manual's commands and knows nothing else. */
final class Reader {
    private final Path checkout;
    private final Path programs;

    Reader(Path checkout, DockerHosts hosts) throws IOException {
        // The Let's Encrypt of the test has roots of its own, which Outrider's image lacks.
        this(checkout, "CA_FILE=" + hosts.internet().roots());
    }

    /** @param variables what {@code sudo} adds to the environment */
    Reader(Path checkout, String variables) throws IOException {
        this.checkout = checkout;
        programs = Files.createDirectories(checkout.resolveSibling("programs"));
        program("sudo", "exec env %s %s \"$@\"".formatted(variables, Nodes.JVM ? "OUTRIDER_BUILD=jvm" : ""));
        // curl retries, as a user does when the manual says that a step takes a minute.
        program("curl", "exec /usr/bin/curl -sSf --retry 120 --retry-delay 1 --retry-all-errors \"$@\"");
    }

    private void program(String name, String script) throws IOException {
        Path file = Files.writeString(programs.resolve(name), "#!/bin/sh\n" + script + "\n");
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rwxr-xr-x"));
    }

    /** Runs every step of the section, and returns each step's output. */
    List<String> follow(DockerHost host, ManualSection section) {
        List<String> said = new ArrayList<>();
        for (String step : section.steps()) {
            long began = System.nanoTime();
            said.add(type(host, step));
            System.out.printf(
                    "manual: %.1f s: %s%n",
                    Duration.ofNanos(System.nanoTime() - began).toMillis() / 1_000.0,
                    String.join("; ", step.lines().toList()));
        }
        return said;
    }

    /** Runs the commands in a shell in the checkout, and returns their output. They must succeed. */
    String type(DockerHost host, String commands) {
        Debian.Ended ended = tries(host, commands);
        assertThat(ended.exit()).as("%s%n%s", commands, ended.said()).isZero();
        return ended.said();
    }

    /** Runs the command, sends Ctrl-C as soon as the command {@code moment} succeeds, and returns the output. */
    String interrupts(DockerHost host, String command, String moment) {
        // set -m gives the job its own process group to interrupt. env restores SIGINT, which background processes
        // ignore.
        Debian.Ended ended = tries(host, """
            set -m
            env --default-signal=INT %s 2>&1 &
            while kill -0 $! && ! { %s; } >/dev/null; do sleep 0.1; done
            kill -INT -- -$!
            wait $!\
            """.formatted(command, moment));
        assertThat(ended.exit()).as(ended.said()).isNotZero();
        return ended.said();
    }

    /** Like {@link #type}, but the commands may fail. */
    Debian.Ended tries(DockerHost host, String commands) {
        return host.run("set -e; cd %s; export PATH=%s:$PATH%n%s"
                .formatted(checkout, programs, commands.replace("your-token", CloudflareStandIn.TOKEN)));
    }

    /** Returns the tutorial's Compose file with the label that its failover adds. */
    static String pooledSite() {
        return ManualSection.START_A_CONTAINER.file() + "      outrider.copies: pool\n";
    }
}
