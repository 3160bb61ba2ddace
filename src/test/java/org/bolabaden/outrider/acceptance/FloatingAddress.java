package org.bolabaden.outrider.acceptance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.function.IntPredicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.bolabaden.outrider.deployment.ManualSection;

/**
 * Measures what a move of the floating address costs its clients, each of whom opens a new connection.
 *
 * @param holds tells whether the node of that number, from 1 to 3, has the address
 */
public record FloatingAddress(Traffic traffic, IntPredicate holds) {
    /** The pause between two clients, for 100 requests a second. */
    public static final Duration EVERY = Duration.ofMillis(10);

    private static final Duration TIMEOUT = Duration.ofMinutes(2);
    private static final long POWER_FAILURE_MILLIS = 5_000;
    // A client gives up after ten seconds, so by then every request of a move has its outcome.
    private static final long SETTLING_MILLIS = 11_000;

    /** Returns the page's keepalived.conf for that node, with the three edits that the page asks for. */
    public static String configuration(int node, String device, String address) throws IOException {
        Matcher priority = Pattern.compile("(\\d+) on node" + node).matcher(ManualSection.FLOATING_ADDRESS.text());
        assertThat(priority.find())
                .as("the manual gives node%d a priority", node)
                .isTrue();
        return ManualSection.FLOATING_ADDRESS
                .file()
                .replaceFirst("priority \\d+", "priority " + priority.group(1))
                .replace("interface eth0", "interface " + device)
                .replace("192.168.1.10", address);
    }

    /** Waits until that node alone has the address, and a hundred clients in a row are served. */
    public void awaitServedBy(int node) {
        await("node" + node + " alone holds the address")
                .atMost(TIMEOUT)
                .pollInSameThread()
                .until(() -> IntStream.rangeClosed(1, 3).filter(holds).boxed().toList(), List.of(node)::equals);
        await("visitors are served")
                .atMost(TIMEOUT)
                .pollInterval(Duration.ofMillis(500))
                .until(
                        () -> traffic.since(System.currentTimeMillis() - 2_000),
                        requests -> requests.size() >= 100 && requests.stream().allMatch(FloatingAddress::served));
    }

    /**
     * Makes a change that moves the address. No request may fail, but on a connection that the old holder had accepted.
     */
    public void movesGently(String title, int from, int to, Runnable change) {
        long began = System.currentTimeMillis();
        change.run();
        await(title + " takes the address away")
                .atMost(TIMEOUT)
                .pollDelay(Duration.ZERO)
                .pollInterval(Duration.ofMillis(20))
                .pollInSameThread()
                .until(() -> !holds.test(from));
        long moved = System.currentTimeMillis();
        List<Request> requests = requestsUntilServedBy(to, began);
        print(title, requests);

        assertThat(requests)
                .filteredOn(request -> !served(request))
                .as("%s, moved by %d", title, moved)
                .allMatch(request -> request.outcome().startsWith("cut") && request.began() <= moved);
    }

    /** Cuts the holder's power, which may cost the clients five seconds. */
    public void survives(String title, int to, Runnable powerFailure) {
        long began = System.currentTimeMillis();
        powerFailure.run();
        List<Request> requests = requestsUntilServedBy(to, began);
        print(title, requests);

        assertThat(cost(requests)).as(title).isLessThanOrEqualTo(POWER_FAILURE_MILLIS);
    }

    private List<Request> requestsUntilServedBy(int node, long began) {
        awaitServedBy(node);
        long ended = System.currentTimeMillis();
        await().atMost(TIMEOUT)
                .pollInterval(Duration.ofSeconds(1))
                .until(() -> !traffic.since(ended + SETTLING_MILLIS).isEmpty());
        return traffic.since(began - 1_000).stream()
                .filter(request -> request.began() <= ended)
                .toList();
    }

    private static boolean served(Request request) {
        return request.outcome().startsWith("200");
    }

    /**
     * Returns the longest of three times: without a response, that a served client waited, and in which requests began
     * that failed.
     */
    private static long cost(List<Request> requests) {
        long[] responses = requests.stream()
                .filter(FloatingAddress::served)
                .mapToLong(Request::ended)
                .sorted()
                .toArray();
        long silence = IntStream.range(1, responses.length)
                .mapToLong(at -> responses[at] - responses[at - 1])
                .max()
                .orElseThrow();
        long wait = requests.stream()
                .filter(FloatingAddress::served)
                .mapToLong(Request::took)
                .max()
                .orElseThrow();
        long[] failures = requests.stream()
                .filter(request -> !served(request))
                .mapToLong(Request::began)
                .sorted()
                .toArray();
        return Math.max(
                Math.max(silence, wait), failures.length == 0 ? 0 : failures[failures.length - 1] - failures[0]);
    }

    private static void print(String title, List<Request> requests) {
        long span = requests.stream().mapToLong(Request::began).max().orElseThrow()
                - requests.stream().mapToLong(Request::began).min().orElseThrow();
        System.out.printf(
                "figure: %s: cost %.1f s; %d requests at %.0f a second, failed: %s%n",
                title,
                cost(requests) / 1e3,
                requests.size(),
                requests.size() * 1e3 / span,
                requests.stream()
                        .filter(request -> !served(request))
                        .collect(Collectors.groupingBy(Request::outcome, Collectors.counting())));
    }
}
