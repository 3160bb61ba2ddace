package org.bolabaden.outrider.endtoend.rig;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import javax.net.ssl.X509TrustManager;
import org.awaitility.core.ConditionTimeoutException;
import org.awaitility.core.ThrowingRunnable;

/**
 * Makes an error, waits for its cause, follows the remedy, and waits until all is well.
 *
 * @param trust the CAs of the fleet's clients
 * @param timeout how long each wait may take
 */
public record UserErrorTrial(Fleet fleet, X509TrustManager trust, Duration timeout) {
    private static final Duration POLL = Duration.ofMillis(500);
    private static final Duration REQUEST_TIMEOUT = Duration.ofSeconds(10);
    private static final Duration WITHOUT_CAUSE = Duration.ofSeconds(15);

    /**
     * How an error went.
     *
     * @param named the time until the first cause named it; empty if it never did
     * @param mended the time from the remedy until all was well; empty if it never was
     * @param told the first cause, or what went wrong
     */
    public record Outcome(UserError error, Optional<Duration> named, Optional<Duration> mended, String told) {}

    public Outcome run(UserError error, ErringOwner owner) {
        Optional<Duration> named = Optional.empty();
        String told = "";
        try {
            error.making().accept(owner);
            if (error.isUnseen()) {
                requireNoCause(owner.node());
            } else {
                Instant made = Instant.now();
                JsonNode cause = awaitCause(owner.node(), error.words());
                named = Optional.of(Duration.between(made, Instant.now()));
                told = text(cause);
            }
            error.remedy().follow(owner, told);
            Instant typed = Instant.now();
            owner.hosts().forEach(this::awaitServed);
            awaitWell();
            return new Outcome(error, named, Optional.of(Duration.between(typed, Instant.now())), told);
        } catch (AssertionError | ConditionTimeoutException missed) {
            Throwable why = Objects.requireNonNullElse(missed.getCause(), missed);
            return new Outcome(error, named, Optional.empty(), (told + "\n" + why.getMessage()).strip());
        }
    }

    /** A node that cannot see an error must not blame anything else. */
    private void requireNoCause(FleetNode node) {
        await().during(WITHOUT_CAUSE)
                .atMost(WITHOUT_CAUSE.plus(REQUEST_TIMEOUT))
                .pollInterval(POLL)
                .pollInSameThread()
                .untilAsserted(() -> assertThat(Reports.headline(node))
                        .as(() -> node + ": " + causes(node))
                        .isEqualTo("All is well"));
    }

    private JsonNode awaitCause(FleetNode node, List<String> words) {
        AtomicReference<JsonNode> first = new AtomicReference<>();
        eventually(() -> {
            JsonNode overview = Reports.overview(node);
            first.set(overview.path("causes").path(0));
            assertThat(text(first.get())).as(overview.path("headline").asText()).contains(words);
        });
        return first.get();
    }

    private static String text(JsonNode cause) {
        return "%s: %s → %s"
                .formatted(
                        cause.path("title").asText(),
                        cause.path("why").asText(),
                        cause.path("next").asText());
    }

    /** Waits until each node shows a trusted certificate and passes a client with the login on to a container. */
    public void awaitServed(String host) {
        ClientRequest request = ClientRequest.of("https://" + host + "/").loggedIn();
        for (FleetNode node : fleet.nodes()) {
            eventually(() -> {
                ClientResponse response =
                        fleet.client(Source.STRANGER).askOnce(node.publicAddress(), request, REQUEST_TIMEOUT, trust);
                assertThat(response.status())
                        .as(() -> host + " at " + node + ": " + response + "; " + causes(node))
                        .isEqualTo(200);
            });
        }
    }

    public void awaitWell() {
        for (FleetNode node : fleet.nodes()) {
            eventually(() -> assertThat(Reports.headline(node))
                    .as(() -> node + ": " + causes(node))
                    .isEqualTo("All is well"));
        }
    }

    private static List<String> causes(FleetNode node) {
        return Reports.overview(node)
                .path("causes")
                .valueStream()
                .map(UserErrorTrial::text)
                .toList();
    }

    private void eventually(ThrowingRunnable assertions) {
        await().atMost(timeout)
                .pollDelay(Duration.ZERO)
                .pollInterval(POLL)
                .pollInSameThread()
                .untilAsserted(assertions);
    }
}
