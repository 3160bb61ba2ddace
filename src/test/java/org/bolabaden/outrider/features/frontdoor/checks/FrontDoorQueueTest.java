package org.bolabaden.outrider.features.frontdoor.checks;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import org.bolabaden.outrider.core.health.ratelimit.TraefikProbeRateLimiter;
import org.bolabaden.outrider.core.report.overview.OverviewInput;
import org.bolabaden.outrider.support.names.Endpoint;
import org.bolabaden.outrider.support.time.Deadline;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The edge is behind throughout, and its applications take connections and do not answer. */
class FrontDoorQueueTest {
    private static final Duration SHORT = Duration.ofMillis(50);

    private final List<Socket> taken = new ArrayList<>();
    private final List<FrontDoorQueue.Sent> ended = new CopyOnWriteArrayList<>();
    private ServerSocket edge;
    private FrontDoorQueue queue;
    private volatile long now;

    @BeforeEach
    void listen() throws IOException {
        edge = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
        edge.setSoTimeout(10);
    }

    @AfterEach
    void close() throws IOException {
        edge.close();
        for (Socket one : taken) {
            one.close();
        }
    }

    @Test
    void aFrozenApplicationDoesNotKeepTheNextFromBeingAsked() {
        ask(2, SHORT);

        await().atMost(Duration.ofSeconds(30)).until(() -> relieved() == 2);

        assertThat(ended).as("the first request still waits").isEmpty();
    }

    @Test
    void anEdgeThatIsBehindGetsOneRequestAtATimeUntilThatIsHeldUp() throws IOException {
        ask(3, Duration.ofHours(1));

        assertThat(requestsInASecond()).isLessThanOrEqualTo(1);
    }

    @Test
    void anEdgeThatAnswersNothingGetsNoMoreThanThreeRequestsAtOnce() throws IOException {
        ask(6, SHORT);

        assertThat(requestsInASecond()).isLessThanOrEqualTo(3);
    }

    @Test
    void aSiteThatAnOperatorAsksAboutDoesNotWaitForTheOthers() throws IOException {
        ask(6, Duration.ofHours(1));
        await().until(() -> relieved() == 1);

        queue.prefer(Set.of("site5.test"));
        taken.getFirst().close();
        await().until(() -> relieved() == 2);
        taken.getLast().close();

        await().until(() -> ended.size() >= 2);
        assertThat(ended).extracting(sent -> sent.path().known().name()).startsWith("site0.test", "site5.test");
    }

    private void ask(int sites, Duration timeout) {
        TraefikProbeRateLimiter rateLimiter = new TraefikProbeRateLimiter(() -> now);
        rateLimiter.answered(Duration.ofMillis(400).toNanos());
        // By then the pause between two requests is short.
        now += Duration.ofMillis(7_900).toNanos();
        assertThat(rateLimiter.isBehind()).isTrue();
        queue = new FrontDoorQueue(rateLimiter, ended::add, () -> {}, timeout);
        Endpoint address = new Endpoint("127.0.0.1", edge.getLocalPort());
        for (int site = 0; site < sites; site++) {
            String host = "site" + site + ".test";
            queue.add(
                    RequestPath.pending(OverviewInput.TRAEFIK, host, host),
                    FrontDoorProbe.request(address, false, host, "/"));
        }
    }

    private int requestsInASecond() throws IOException {
        Deadline deadline = Deadline.after(Duration.ofSeconds(1));
        while (!deadline.hasPassed()) {
            relieved();
        }
        return taken.size();
    }

    /** Relieves the queue as the watch does, and returns how many requests have reached the edge. */
    private int relieved() throws IOException {
        queue.relieve();
        try {
            taken.add(edge.accept());
        } catch (SocketTimeoutException none) {
            // No further request has come.
        }
        return taken.size();
    }
}
