package org.bolabaden.outrider.endtoend.docker;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.List;
import java.util.function.Supplier;
import org.bolabaden.outrider.acceptance.LoadRequests;
import org.bolabaden.outrider.acceptance.Request;
import org.bolabaden.outrider.acceptance.Traffic;
import org.bolabaden.outrider.blackbox.Debian;
import org.bolabaden.outrider.deployment.ManualSection;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;

/**
 * Hosts with 1, 2 and 4 GB of memory and no swap become nodes by the manual's words, from a checkout in which nothing
 * is built, and serve 100 requests a second. Each host's limit leaves out what a kernel and a system of that size take
 * for themselves.
 */
@Order(0)
class SmallHosts {
    private static final String WIKI = "wiki.example.org";
    private static final Duration TIMEOUT = Duration.ofMinutes(3);
    private static final String UPGRADE = "sudo helm-free-deploy/upgrade.sh --fleet";

    private DockerHosts hosts;
    private Path checkout;
    private Reader reader;
    private DockerHost host;

    @BeforeEach
    void aFreshCheckout() throws IOException {
        assumeFalse(Nodes.JVM, "the installer chooses the build here, and one host is given the native executable");
        hosts = new DockerHosts();
        checkout = Checkout.on(hosts).directory();
        Files.move(checkout.resolve("target/outrider"), checkout.resolve("outrider-native"));
        Files.writeString(
                Files.createDirectory(checkout.resolve("wiki")).resolve("compose.yaml"),
                ManualSection.START_A_CONTAINER.file());
        reader = new Reader(checkout, hosts);
    }

    @AfterEach
    void down() {
        if (hosts == null) {
            return;
        }
        try {
            if (host != null) {
                System.out.print(
                        host.run("outrider status; docker ps -a; docker logs --tail 20 bolabaden-outrider-1 2>&1")
                                .said());
            }
        } finally {
            hosts.close();
        }
    }

    @Test
    void oneGigabyteBuildsAndServesAndIsToldHowToUpgrade() throws IOException {
        aHostWith(800);
        installsByTheFirstCommand();
        servesTheWiki("1 GB, JVM");

        newSources();
        Debian.Ended refused = reader.tries(host, UPGRADE + " 2>&1");
        System.out.print(refused.said());
        assertThat(refused.exit()).as(refused.said()).isOne();
        assertThat(refused.said()).contains("the JVM build needs", "--executable FILE", "nothing was changed");

        underLoad(
                "1 GB, upgrade by an executable",
                () -> reader.type(host, UPGRADE + " --executable outrider-native 2>&1"));
        assertThat(reader.type(host, "sudo outrider version")).contains("native");
        endsWell();
    }

    @Test
    void twoGigabytesBuildAndServeAlsoWhileTheyBuildAnUpgrade() throws IOException {
        aHostWith(1_750);
        installsByTheFirstCommand();
        servesTheWiki("2 GB, JVM");

        newSources();
        String said = underLoad("2 GB, upgrade that compiles", () -> reader.type(host, """
                (until docker inspect -f 'limits: {{.HostConfig.Memory}} {{.HostConfig.CpuShares}}' outrider-build 2>/dev/null; do
                    kill -0 $$ || exit; sleep 2
                done) &
                %s 2>&1""".formatted(UPGRADE)));

        assertThat(said).contains("taking the JVM build", "BUILD SUCCESS", "limits: " + (640 << 20) + " 2");
        endsWell();
    }

    @Test
    void fourGigabytesServeWithABuildFromAnotherMachine() throws IOException {
        aHostWith(3_700);
        assertThat(reader.type(host, firstCommand() + " --dry-run 2>&1"))
                .contains("taking the JVM build", "the native build needs");
        Debian.Ended wrong = reader.tries(host, firstCommand() + " --executable /bin/true 2>&1");
        assertThat(wrong.exit()).as(wrong.said()).isOne();
        assertThat(wrong.said()).contains("true is not Outrider");

        String command = ManualSection.BROUGHT_EXECUTABLE.steps().get(1);
        assertThat(reader.type(host, command + " 2>&1")).contains("nothing is compiled");

        assertThat(reader.type(host, "sudo outrider version")).contains("native");
        servesTheWiki("4 GB, native");

        // The manual's second line. The first one's image is here already, made from the executable.
        List<String> image = ManualSection.BROUGHT_IMAGE.steps();
        reader.type(host, image.getFirst().lines().toList().get(1) + " 2>&1");
        assertThat(reader.type(host, image.get(1) + " 2>&1")).contains("take Outrider's image my-outrider:1");
        endsWell();
    }

    private void aHostWith(int megabytes) {
        hosts.tool(30, "memory", "small.example.org", String.valueOf(megabytes));
        host = hosts.up(1, "small.example.org");
        hosts.internet().publish(List.of(host));
    }

    private static String firstCommand() throws IOException {
        return ManualSection.MAKE_THE_FLEET.steps().getFirst();
    }

    private void installsByTheFirstCommand() throws IOException {
        host.giveMavensFiles();
        long began = System.currentTimeMillis();
        String said = reader.type(host, firstCommand() + " 2>&1");
        System.out.printf("figure: the first command: %d s%n", (System.currentTimeMillis() - began) / 1_000);
        said.lines().filter(line -> line.startsWith("bootstrap:")).forEach(System.out::println);

        assertThat(said)
                .containsSubsequence(
                        "taking the JVM build", "the native build needs", "BUILD SUCCESS", "where to look");
        assertThat(reader.type(host, "sudo outrider version")).containsIgnoringCase("jvm");
    }

    private void newSources() throws IOException {
        Files.writeString(
                checkout.resolve("src/main/resources/application.properties"),
                "# A newer version.\n",
                StandardOpenOption.APPEND);
    }

    private void servesTheWiki(String title) throws IOException {
        reader.type(host, ManualSection.START_A_CONTAINER.steps().getFirst() + " 2>&1");
        await().atMost(TIMEOUT).until(() -> hosts.get(host, WIKI), response -> response.startsWith("200 served by"));
        System.out.print(underLoad(
                title, () -> host.sh("sleep 15; docker stats --no-stream --format '{{.Name}} {{.MemUsage}}'")));
    }

    /** Runs the step while 100 requests a second come, none of which may fail. */
    private String underLoad(String title, Supplier<String> step) throws IOException {
        Traffic traffic = hosts.request(
                new LoadRequests(Internet.DOMAIN, List.of("https://" + WIKI), Duration.ofMillis(10), true, 0, ""));
        try {
            await().atMost(TIMEOUT).until(() -> traffic.since(0).size() > 500);
            long began = System.currentTimeMillis();
            String said = step.get();
            long ended = System.currentTimeMillis();
            await().atMost(TIMEOUT).until(() -> traffic.since(ended).size() > 300);
            List<Request> requests = traffic.since(began);
            long meanwhile =
                    requests.stream().filter(request -> request.began() < ended).count();
            long[] times = requests.stream().mapToLong(Request::took).sorted().toArray();
            System.out.printf(
                    "figure: %s: %d s, %d requests meanwhile, %d failed, 99 %% within %d ms, the slowest %d ms%n",
                    title,
                    (ended - began) / 1_000,
                    meanwhile,
                    requests.stream().filter(Request::failed).count(),
                    times[times.length * 99 / 100],
                    times[times.length - 1]);
            assertThat(requests).filteredOn(Request::failed).as(said).isEmpty();
            assertThat(meanwhile * 1_000.0 / (ended - began))
                    .as("requests a second")
                    .isGreaterThan(95);
            return said;
        } finally {
            traffic.stop();
        }
    }

    /** No container was killed, the build has left nothing, and a further run builds nothing. */
    private void endsWell() {
        await().atMost(TIMEOUT).until(() -> host.run("outrider status").said(), said -> said.contains("All is well"));
        assertThat(host.sh("docker inspect -f '{{.Name}} {{.RestartCount}} {{.State.OOMKilled}}' $(docker ps -aq)")
                        .lines())
                .allMatch(line -> line.matches("/(bolabaden|wiki)-\\S+ 0 false"));
        assertThat(reader.type(host, "sudo helm-free-deploy/bootstrap.sh 2>&1")).contains("there is nothing to do");
    }
}
