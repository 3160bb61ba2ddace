package org.bolabaden.outrider.endtoend.docker;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import org.awaitility.core.ConditionTimeoutException;
import org.awaitility.core.ThrowingRunnable;
import org.bolabaden.outrider.blackbox.Debian;
import org.bolabaden.outrider.deployment.ManualSection;

/** The two hosts of docs/get-started.md, and their owner. */
final class TwoNodes implements AutoCloseable {
    private static final Duration TIMEOUT = Duration.ofMinutes(2);

    final DockerHosts hosts = new DockerHosts();
    final Checkout checkout = Checkout.on(hosts);
    final Reader reader = new Reader(checkout.directory(), hosts);
    final DockerHost first = hosts.up(1);
    final DockerHost second = hosts.up(2);
    final List<DockerHost> both = List.of(first, second);

    TwoNodes() throws IOException {}

    /** Installs the checkout as it is. */
    void install(String options) {
        both.forEach(checkout::nameImages);
        hosts.internet().publish(both);
        List<String> steps = ManualSection.MAKE_THE_FLEET.steps();
        type(first, steps.getFirst() + " " + options);
        type(first, steps.getLast());
    }

    /** The hosts share the machine's /srv, and each has its own /usr/local. */
    Debian.Ended tries(DockerHost node, String commands) {
        return reader.tries(node, "exec 2>&1; set -o pipefail\n" + commands.replace(" /srv", " /usr/local/srv"));
    }

    String type(DockerHost node, String commands) {
        Debian.Ended ended = tries(node, commands);
        assertThat(ended.exit()).as("%s%n%s", commands, ended.said()).isZero();
        return ended.said();
    }

    void save(DockerHost node, String project, String file) {
        type(node, "mkdir -p /srv/%1$s; tee /srv/%1$s/compose.yaml <<'END'\n%2$sEND".formatted(project, file));
    }

    String compose(DockerHost node, String project, String command) {
        return type(
                node, "sudo docker compose --progress quiet -f /srv/%s/compose.yaml %s".formatted(project, command));
    }

    /** Waits until the command prints these words, whatever its exit code is. */
    void awaitWords(DockerHost node, String command, String... words) {
        eventually(() -> assertThat(tries(node, command).said()).as(node.name()).contains(words));
    }

    /** Repeats the assertions until they hold. If they never do, it prints what the nodes say. */
    void eventually(ThrowingRunnable assertions) {
        try {
            await().atMost(TIMEOUT)
                    .pollInSameThread()
                    .pollDelay(Duration.ZERO)
                    .pollInterval(Duration.ofSeconds(1))
                    .untilAsserted(assertions);
        } catch (ConditionTimeoutException never) {
            both.forEach(node -> System.out.println(
                    tries(node, "hostname; docker ps -a; docker logs --tail 25 bolabaden-outrider-1; outrider status")
                            .said()));
            throw never;
        }
    }

    @Override
    public void close() {
        hosts.close();
    }
}
