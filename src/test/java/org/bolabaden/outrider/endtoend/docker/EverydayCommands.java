package org.bolabaden.outrider.endtoend.docker;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.SoftAssertions.assertSoftly;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.assertj.core.api.ThrowingConsumer;
import org.awaitility.core.ConditionTimeoutException;
import org.bolabaden.outrider.deployment.ManualSection;
import org.bolabaden.outrider.endtoend.docker.ComposeSite.Run;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/**
 * Measures what Compose's everyday commands cost the clients of the manual's three nodes, and prints the table.
 * {@code -Doutrider.everyday.runs=1} and {@code -Doutrider.everyday.commands=restart,run} choose less.
 */
class EverydayCommands {

    private static final int RUNS = Integer.getInteger("outrider.everyday.runs", 5);
    private static final String CHOSEN = System.getProperty("outrider.everyday.commands", "");
    private static final int MAX_LOST_HERE = 3;
    private static final Duration FOR_A_LATE_MESSAGE = Duration.ofSeconds(20);
    static final String RECEIVER = """
            import http.server
            class Receiver(http.server.BaseHTTPRequestHandler):
                def do_POST(self):
                    print(self.rfile.read(int(self.headers["Content-Length"])), flush=True)
                    self.send_response(204)
                    self.end_headers()
                def log_message(self, *_):
                    pass
            http.server.HTTPServer(("127.0.0.1", 9999), Receiver).serve_forever()
            """;

    private final DockerHosts hosts = new DockerHosts();
    private final List<DockerHost> nodes = new ArrayList<>();
    private final Map<ComposeSite, List<Run>> runs = new ConcurrentHashMap<>();

    EverydayCommands() throws IOException {}

    @AfterEach
    void keepTheLogsAndEnd() {
        nodes.forEach(node -> node.run("docker logs bolabaden-outrider-1 >target/everyday-" + node + ".log 2>&1"));
        hosts.close();
    }

    @Test
    void aSecondCopyHidesEveryCommandAndOneCopyIsBackAsSoonAsOnOneHost() throws Exception {
        install();
        List<ComposeSite> copies = sites(2);
        List<ComposeSite> singles = sites(1);
        List<ComposeSite> all = Stream.concat(copies.stream(), singles.stream()).toList();
        sideBySide(all, ComposeSite::start);
        sideBySide(all, ComposeSite::awaitServed);
        nodes.forEach(this::receiveMessages);
        int before = messages().size();
        assertThat(before).as("the test messages").isGreaterThanOrEqualTo(nodes.size());

        // These losses depend on milliseconds, and all hosts share this machine's processors.
        for (ComposeSite site : copies) {
            measure(site);
            printMisses(site);
        }
        Thread.sleep(FOR_A_LATE_MESSAGE);
        int between = messages().size();
        sideBySide(singles, this::measure);

        List<String> sent = messages().stream().skip(before).toList();
        sent.forEach(message -> System.out.println("message: " + message));
        print(copies, singles, sent);
        assertSoftly(softly -> {
            softly.assertThat(runs.keySet()).as("the measured sites").containsAll(all);
            softly.assertThat(between - before).as("messages with two copies").isZero();
            for (ComposeSite site : copies) {
                softly.assertThat(each(site, run -> lostHere(site, run)))
                        .as("%s at its node", site.host())
                        .allMatch(lost -> lost <= MAX_LOST_HERE);
                softly.assertThat(each(site, run -> lostElsewhere(site, run)))
                        .as("%s at the others", site.host())
                        .containsOnly(0L);
                softly.assertThat(about(site, sent))
                        .as("messages about %s", site.host())
                        .isZero();
            }
            singles.forEach(site -> softly.assertThat(
                            each(site, run -> millisOut(site, run) - run.millisOut(site.alone())))
                    .as("ms that %s is out longer than with one Traefik", site.host())
                    .allMatch(longer -> longer <= 1_000));
        });
    }

    /** A site that does not settle leaves its cells empty, and fails the test after the table is printed. */
    private void measure(ComposeSite site) throws IOException {
        try {
            runs.put(site, site.measure(RUNS));
        } catch (ConditionTimeoutException | AssertionError failed) {
            System.out.println("not measured: " + site.host() + ": " + failed);
        }
    }

    /** Prints the lost requests of each run that lost too many. Their times can be found in the nodes' logs. */
    private void printMisses(ComposeSite site) {
        List<Run> all = runs.getOrDefault(site, List.of());
        for (int run = 0; run < all.size(); run++) {
            for (int node = 0; node < site.nodes().size(); node++) {
                List<String> lost = all.get(run).losses(site.doors().get(node));
                if (lost.size() > (node == 0 ? MAX_LOST_HERE : 0)) {
                    System.out.printf(
                            "missed: run %d of %s lost %d at %s%n",
                            run + 1, site.host(), lost.size(), site.nodes().get(node));
                    lost.forEach(request -> System.out.println("lost: " + request));
                }
            }
        }
    }

    private void install() throws IOException {
        Reader reader = new Reader(Checkout.on(hosts).directory(), hosts);
        IntStream.rangeClosed(1, 3).forEach(number -> nodes.add(hosts.up(number)));
        hosts.internet().publish(nodes);
        reader.follow(nodes.getFirst(), ManualSection.MAKE_THE_FLEET);
        reader.follow(nodes.getFirst(), ManualSection.THIRD_HOST);
        nodes.forEach(node -> node.sh("""
                docker tag nginx:1.31 site:0
                printf 'FROM site:0\\nENV VERSION=1\\n' | docker build -q -t site:1 -
                # Without a default certificate, Traefik would make an RSA key at each change, and so be out for longer.
                mkdir /run/alone; cp /etc/bolabaden/traefik/default.pem /run/alone
                echo 'tls: {stores: {default: {defaultCertificate: {certFile: /alone/default.pem, keyFile: /alone/default.pem}}}}' >/run/alone/tls.yaml
                docker run -d --network host -v /run/docker.sock:/var/run/docker.sock:ro -v /run/alone:/alone:ro stand-in/traefik \\
                  --global.checkNewVersion=false --providers.file.filename=/alone/tls.yaml \\
                  --entryPoints.alone.address=:%d --entryPoints.alone.http.tls=true \\
                  --providers.docker.exposedByDefault=false --providers.providersThrottleDuration=200ms
                """.formatted(ComposeSite.ALONE)));
    }

    private void receiveMessages(DockerHost node) {
        node.sh("setsid /usr/bin/python3 - >>%s 2>/dev/null <<'END' &\n%sEND".formatted(inbox(), RECEIVER));
        await(node + " is well")
                .atMost(Duration.ofMinutes(3))
                .pollInterval(Duration.ofSeconds(1))
                .until(
                        () -> node.api("/api/v1/status"),
                        status -> status.path("status").asText().equals("ok"));
        node.sh("""
                echo 'notify: [{webhook: {url: "http://127.0.0.1:9999/"}}]' >>/etc/bolabaden/watcher.yaml
                outrider notify --test 2>&1
                """);
    }

    private Path inbox() {
        return hosts.directory().resolve("messages");
    }

    private List<String> messages() throws IOException {
        return Files.readAllLines(inbox());
    }

    private List<ComposeSite> sites(int copies) {
        List<ComposeCommand> commands = CHOSEN.isEmpty()
                ? List.of(ComposeCommand.values())
                : Stream.of(CHOSEN.toUpperCase(Locale.ROOT).split(","))
                        .map(ComposeCommand::valueOf)
                        .toList();
        return IntStream.range(0, commands.size())
                .mapToObj(at -> new ComposeSite(
                        hosts,
                        commands.get(at),
                        copies,
                        IntStream.range(at, at + 3)
                                .mapToObj(one -> nodes.get(one % 3))
                                .toList()))
                .toList();
    }

    private void sideBySide(List<ComposeSite> sites, ThrowingConsumer<ComposeSite> step) throws Exception {
        try (ExecutorService lanes = Executors.newCachedThreadPool()) {
            List<Future<?>> work = new ArrayList<>();
            nodes.forEach(node -> work.add(lanes.submit(() -> sites.stream()
                    .filter(site -> site.nodes().getFirst().equals(node))
                    .forEach(step))));
            for (Future<?> lane : work) {
                lane.get();
            }
        }
    }

    private void print(List<ComposeSite> copies, List<ComposeSite> singles, List<String> sent) {
        System.out.println(
                "| Command | Two copies: lost at its node | at the other nodes | messages | One copy: seconds out | one Traefik alone |");
        System.out.println("|---|---|---|---|---|---|");
        for (int at = 0; at < copies.size(); at++) {
            ComposeSite two = copies.get(at);
            ComposeSite one = singles.get(at);
            System.out.printf(
                    "| %s | %s | %s | %d | %s | %s |%n",
                    two.command().title,
                    counts(each(two, run -> lostHere(two, run))),
                    counts(each(two, run -> lostElsewhere(two, run))),
                    about(two, sent),
                    seconds(each(one, run -> millisOut(one, run))),
                    seconds(each(one, run -> run.millisOut(one.alone()))));
        }
    }

    private List<Long> each(ComposeSite site, ToLongFunction<Run> figure) {
        return runs.getOrDefault(site, List.of()).stream()
                .map(figure::applyAsLong)
                .toList();
    }

    private static long lostHere(ComposeSite site, Run run) {
        return run.lost(site.doors().getFirst());
    }

    private static long lostElsewhere(ComposeSite site, Run run) {
        return site.doors().stream().skip(1).mapToLong(run::lost).sum();
    }

    private static long millisOut(ComposeSite site, Run run) {
        return site.doors().stream().mapToLong(run::millisOut).max().orElseThrow();
    }

    private static long about(ComposeSite site, List<String> sent) {
        return sent.stream().filter(message -> message.contains(site.host())).count();
    }

    private static String counts(List<Long> all) {
        return all.stream().map(String::valueOf).collect(Collectors.joining(", "));
    }

    private static String seconds(List<Long> millis) {
        return millis.stream()
                .map(one -> String.format(Locale.ROOT, "%.1f", one / 1e3))
                .collect(Collectors.joining(", "));
    }
}
