package org.bolabaden.outrider.endtoend.rig;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.bolabaden.outrider.endtoend.rig.Reports.eventually;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import java.time.Duration;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.awaitility.core.ThrowingRunnable;

/** Reads and waits for the reports of a node's Outrider. */
public final class Reports {
    private Reports() {}

    /** Repeats the assertions until they hold. */
    public static void eventually(ThrowingRunnable assertions) {
        await().atMost(Daemon.TIMEOUT)
                .pollDelay(Duration.ZERO)
                .pollInterval(Duration.ofMillis(200))
                .pollInSameThread()
                .untilAsserted(assertions);
    }

    /** The overview and its causes; a missing node while Outrider does not answer. */
    public static JsonNode overview(FleetNode node) {
        return node.outrider().json("/api/v1/status").path("overview");
    }

    public static String headline(FleetNode node) {
        return overview(node).path("headline").asText();
    }

    /** Returns the condition and the kind of each cause that names the site, such as {@code down gone}. */
    public static List<String> causes(FleetNode node, String site) {
        return overview(node)
                .path("causes")
                .valueStream()
                .filter(cause -> cause.toString().contains(site))
                .map(cause -> cause.path("condition").asText() + " "
                        + cause.path("kind").asText())
                .toList();
    }

    public static void awaitCause(FleetNode node, String site, String conditionAndKind) {
        eventually(() -> assertThat(causes(node, site))
                .as(() -> node + ": " + overview(node))
                .contains(conditionAndKind));
    }

    /** Waits until the node's checks of so many copies have passed. */
    public static void awaitCopies(FleetNode node, String site, int copies) {
        eventually(() -> assertThat(node.outrider()
                        .json("/api/v1/services/" + site + ".example.org")
                        .findValuesAsText("passed"))
                .hasSize(copies)
                .containsOnly("true"));
    }

    public static JsonNode discovered(FleetNode node) {
        return node.outrider().json("/api/v1/discovered");
    }

    /** The node's way to the owner for that scheme; a missing node while it reports none. */
    public static JsonNode hop(FleetNode node, FleetNode owner, String scheme) {
        return discovered(node)
                .path("hops")
                .valueStream()
                .filter(hop -> hop.path("node").asText().equals(owner.name()))
                .filter(hop -> hop.path("scheme").asText().equals(scheme))
                .findFirst()
                .orElse(MissingNode.getInstance());
    }

    /** Waits until the node's way to the owner for HTTPS is {@code proxy}, {@code headers} or {@code none}. */
    public static void awaitHop(FleetNode node, FleetNode owner, String way) {
        eventually(() -> assertThat(hop(node, owner, "https").path("way").asText())
                .as(() -> node + "'s way to " + owner + " among "
                        + discovered(node).path("hops"))
                .isEqualTo(way));
    }

    /**
     * Waits until the node sends a stranger to that URL of another node with his own address, which only the PROXY hop
     * does.
     */
    public static void awaitClientsAddress(Fleet fleet, FleetNode node, String url) {
        eventually(() -> {
            ClientResponse response = fleet.client(Source.STRANGER).ask(node, url);
            assertThat(response.seen("x-forwarded-for"))
                    .as(() -> url + " at " + node + ": " + response + ", by "
                            + discovered(node).path("hops"))
                    .isEqualTo(Source.STRANGER.address());
        });
    }

    /** The entries for that host which say why the node does not send it on, or why the owner keeps it at home. */
    public static String whyNotServed(FleetNode node, FleetNode owner, String host) {
        return Stream.concat(
                        discovered(node).path("unserved").valueStream(),
                        discovered(owner).path("at_home").valueStream())
                .map(JsonNode::toString)
                .filter(entry -> entry.contains(host))
                .collect(Collectors.joining("\n"));
    }

    /** Runs a command such as {@code status} until its output has all those words, and returns the output. */
    public static String awaitOutput(FleetNode node, String command, String... words) {
        return await(command + " on " + node + " says " + List.of(words))
                .atMost(Daemon.TIMEOUT)
                .pollDelay(Duration.ZERO)
                .pollInterval(Duration.ofSeconds(1))
                .pollInSameThread()
                .until(
                        () -> node.outrider().run(command).text(),
                        text -> Stream.of(words).allMatch(text::contains));
    }
}
