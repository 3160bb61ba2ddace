package org.bolabaden.outrider.deployment;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.bolabaden.outrider.features.fleet.traefik.TraefikProcess;
import org.bolabaden.outrider.support.process.FreePorts;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What bootstrap.sh makes, how often it is run, and that the real programs take it. */
@Timeout(120)
@Tag("slow")
class BootstrapTest {
    @TempDir
    Path directory;

    private final List<Process> started = new ArrayList<>();

    @AfterEach
    void stop() throws InterruptedException {
        for (Process process : started) {
            process.descendants().forEach(ProcessHandle::destroyForcibly);
            process.destroyForcibly().waitFor();
        }
    }

    @Test
    void aSecondRunChangesNothingAndSaysSo() {
        Bootstrapped.in(directory);
        Map<String, String> before = Bootstrapped.tree(directory);

        Bootstrapped.Ended second = Bootstrapped.run(directory, Map.of());

        second.assertExit(0);
        assertThat(second.said())
                .endsWith("bootstrap: all is as it should be: there is nothing to do\n")
                .contains("node node1.example.org at 127.0.0.1");
        assertThat(Bootstrapped.tree(directory)).isEqualTo(before).hasSizeGreaterThan(40);
    }

    @Test
    void whatSomebodySpoiledIsPutRightAndWhatIsTheirsIsLeftAlone() throws IOException {
        Bootstrapped node = Bootstrapped.in(directory);
        Path spoiled = node.etc().resolve("prometheus/outrider.rules.yml");
        Path theirs = node.etc().resolve("services.yaml");
        String before = Files.readString(spoiled);
        Files.writeString(spoiled, "spoiled");
        Files.writeString(theirs, "version: 1\n");
        Files.setPosixFilePermissions(theirs, PosixFilePermissions.fromString("rw-rw-r--"));
        Files.setPosixFilePermissions(
                node.etc().resolve("secrets/cf_api_token"), PosixFilePermissions.fromString("rw-rw-rw-"));

        Bootstrapped.Ended second = Bootstrapped.run(directory, Map.of());

        assertThat(second.said())
                .contains("change what is not as it should be", " " + spoiled + "\n", "cf_api_token: mode 0400");
        assertThat(spoiled).hasContent(before);
        assertThat(theirs).hasContent("version: 1\n");
        assertThat(permissions(theirs)).isEqualTo("rw-rw-r--");
    }

    @Test
    void theCommandRunsTheNodesOwnCopyOfTheScriptsWhichEachRunKeepsWhole() throws IOException {
        Path script = Bootstrapped.in(directory).state().resolve("bundle/helm-free-deploy/lib/host.sh");
        Files.writeString(script, "spoiled");

        assertThat(Bootstrapped.run(directory, Map.of()).said()).contains("own copy of these scripts");

        assertThat(script).hasSameBinaryContentAs(Deployment.of("lib/host.sh"));
        assertThat(directory.resolve("usr/local/bin/outrider"))
                .content()
                .contains("/var/lib/bolabaden/bundle/helm-free-deploy/node.sh")
                .doesNotContain(Deployment.of("").toAbsolutePath().toString());
    }

    @Test
    void olderScriptsChangeANodeOnlyWhenTheDowngradeIsAskedFor() throws IOException {
        Path copy = Bootstrapped.in(directory).state().resolve("bundle/helm-free-deploy/compose.yaml");
        Files.writeString(copy, "    image: outrider-edge:100.0.0\n");

        Bootstrapped.Ended refused = Bootstrapped.run(directory, Map.of());
        Bootstrapped.Ended asked = Bootstrapped.run(directory, Map.of(), "--downgrade");

        assertThat(refused.exit()).isEqualTo(2);
        assertThat(refused.said()).hasLineCount(1).contains("has 100.0.0", "is a downgrade", "--downgrade");
        assertThat(asked.said()).contains("is a downgrade");
        assertThat(copy).hasSameBinaryContentAs(Deployment.of("compose.yaml"));
    }

    @Test
    void aNodeBeforeTheLastReleaseIsRefusedUnlessABackupIsRestoredThere() throws IOException {
        Path copy = Bootstrapped.in(directory).state().resolve("bundle/helm-free-deploy/compose.yaml");
        Files.writeString(copy, "    image: outrider-edge:0.7.0\n");

        Bootstrapped.Ended refused = Bootstrapped.run(directory, Map.of());

        assertThat(refused.exit()).isEqualTo(2);
        assertThat(refused.said()).hasLineCount(1).contains("node1.example.org", "upgrade to 0.8.0 first");
        assertThat(Bootstrapped.run(directory, Bootstrapped.RESTORING).exit()).isZero();
    }

    @Test
    void aStepEndsAtItsFirstFailedCommandAndNamesItself() {
        Bootstrapped.Ended ended = Bootstrapped.script(List.of("bash", "-c", """
                set -euo pipefail
                . helm-free-deploy/lib/messages.sh
                inner() { false | cat; echo the step went on; }
                outer() { echo "$(false; echo begun)"; inner; }
                must "the first step has failed" true
                must "the second step has failed" outer
                echo the script went on
                """), Map.of());

        assertThat(ended.exit()).isOne();
        assertThat(ended.said())
                .contains("begun")
                .containsOnlyOnce("FAILED: the second step")
                .doesNotContain("went on");
    }

    @Test
    void dataMayLieOnAnotherDisk() throws IOException {
        Bootstrapped node = Bootstrapped.in(directory);
        Path disk = directory.resolve("disk");
        Files.move(node.state(), disk);
        Files.createSymbolicLink(node.state(), disk);

        assertThat(Bootstrapped.run(directory, Map.of()).said()).contains("there is nothing to do");
    }

    @Test
    void blanksAndLineEndsOfNodeEnvAreNoMatter() throws IOException {
        Bootstrapped node = Bootstrapped.in(directory);
        Path file = node.etc().resolve("node.env");
        node.edit(
                file,
                "PROFILES=\"edge redis observability\"",
                "  PROFILES=\" edge  redis\tobservability \"  ",
                "\n",
                "\r\n");

        Bootstrapped.Ended second = Bootstrapped.run(directory, Map.of());

        assertThat(second.said()).contains("profiles edge redis observability\n", "there is nothing to do");
    }

    @Test
    void filesThatAreWrittenOnceAndHaveAnotherAddressAreNamed() throws IOException {
        Bootstrapped node = Bootstrapped.in(directory);
        node.edit(node.etc().resolve("node.env"), "127.0.0.1", "10.8.0.1");

        assertThat(Bootstrapped.run(directory, Map.of()).said())
                .contains("watcher.yaml is not updated by the installer, and lacks 10.8.0.1");
    }

    @Test
    void aTokenThatIsNotTakenIsSaid() {
        Bootstrapped.in(directory);

        assertThat(Bootstrapped.run(directory, Map.of("CF_DNS_API_TOKEN", "another"))
                        .said())
                .contains("cf_api_token has another token than CF_DNS_API_TOKEN, and keeps it");
    }

    @Test
    void aDryRunSaysWhatItWouldDoAndMakesNothing() throws IOException {
        Bootstrapped.Ended ended = Bootstrapped.run(directory, Bootstrapped.node(), "--dry-run");

        ended.assertExit(0);
        assertThat(ended.said()).contains("would do this, in this order", "files and directories");
        try (Stream<Path> files = Files.list(directory)) {
            assertThat(files).isEmpty();
        }
    }

    @ParameterizedTest
    @CsvSource({
        "NODE_ADDRESS,'',NODE_ADDRESS is not known",
        "NODE,'a b',\"NODE is 'a b', which is not\"",
        "PROFILES,everything,\"PROFILES is 'everything', which is not\"",
        "NODES,node2.example.org=127.0.0.2,NODES lacks this node",
        "NODES,node2.example.org=127.0.0.2 node1.example.org=127.0.0.1,the password of Redis is not known"
    })
    void whatItCannotKnowIsOneLineAndNothingIsMade(String key, String value, String said) throws IOException {
        Map<String, String> settings = new HashMap<>(Bootstrapped.node());
        settings.put(key, value);

        Bootstrapped.Ended ended = Bootstrapped.run(directory, settings);

        assertThat(ended.exit()).isEqualTo(2);
        assertThat(ended.said())
                .startsWith("bootstrap: " + said.replace("\"", ""))
                .hasLineCount(1);
        try (Stream<Path> files = Files.list(directory)) {
            assertThat(files).isEmpty();
        }
    }

    @Test
    void noSecretIsForEverybody() {
        Bootstrapped node = Bootstrapped.in(directory);

        for (Path file : List.of(
                node.etc().resolve("secrets/cf_api_token"),
                node.etc().resolve("secrets/redis_password"),
                node.etc().resolve("secrets/api_token"),
                node.etc().resolve("secrets/grafana_password"),
                node.etc().resolve("secrets/status_token"),
                node.etc().resolve("prometheus/status_token"),
                node.etc().resolve("alloy/logs_token"),
                node.state().resolve("redis/redis.conf"),
                node.state().resolve("sentinel/sentinel.conf"))) {
            assertThat(file).isRegularFile().isNotEmptyFile();
            assertThat(permissions(file)).as(file.toString()).endsWith("---");
        }
        assertThat(Deployment.text(node.etc().resolve("node.env"))).doesNotContain("secret");
    }

    private static String permissions(Path file) {
        try {
            return PosixFilePermissions.toString(Files.getPosixFilePermissions(file));
        } catch (IOException failed) {
            throw new AssertionError(failed);
        }
    }

    @Test
    void anUpgradeDrainsUpdatesAndGivesBackInThatOrder() {
        Bootstrapped node = Bootstrapped.in(directory);

        Bootstrapped.Ended ended = Bootstrapped.script(
                List.of("helm-free-deploy/upgrade.sh", "--dry-run"),
                Map.of("BOLABADEN_ETC", node.etc().toString()));

        ended.assertExit(0);
        assertThat(ended.said())
                .containsSubsequence(
                        "docker compose pull",
                        "outrider drain node1.example.org --for 30m --reason upgrade --move-primary --wait",
                        "bootstrap.sh --no-input",
                        "outrider undrain node1.example.org");
    }

    @Test
    void haproxyTakesItsConfiguration() {
        Bootstrapped node = Bootstrapped.in(directory);

        Bootstrapped.Ended ended = Bootstrapped.script(
                List.of(
                        "/usr/sbin/haproxy",
                        "-c",
                        "-f",
                        node.etc().resolve("haproxy/base.cfg").toString(),
                        "-f",
                        node.etc().resolve("haproxy/conf.d").toString()),
                Map.of());

        ended.assertExit(0);
        assertThat(ended.said()).doesNotContain("WARNING");
    }

    @Test
    void prometheusTakesItsConfigurationWithTheNodes() {
        Bootstrapped node = Bootstrapped.in(directory);
        Path prometheus = node.etc().resolve("prometheus");

        Promtool.Ended ended = Promtool.run(
                "check", "config", prometheus.resolve("scrape-file-sd.yml").toString());

        assertThat(ended.exit()).as(ended.said()).isZero();
        assertThat(Deployment.text(prometheus.resolve("outrider-targets.yml")).lines())
                .containsExactly(
                        "- {targets: [\"127.0.0.1:9180\"], labels: {instance: node1.example.org}}",
                        "- {targets: [\"127.0.0.2:9180\"], labels: {instance: node2.example.org}}",
                        "- {targets: [\"127.0.0.3:9180\"], labels: {instance: node3.example.org}}");
    }

    @Test
    void redisAndSentinelStartWithTheirsAndFindEachOther() throws IOException {
        Bootstrapped node = Bootstrapped.in(directory, Map.of("REDIS_PASSWORD", "one's own: \"&\" and \\n"));
        int redis = FreePorts.next();
        int sentinel = FreePorts.next();
        Path password = node.etc().resolve("secrets/redis_password");
        node.edit(node.state().resolve("redis/redis.conf"), "6380", "" + redis, "dir /data", "dir " + directory);
        node.edit(
                node.state().resolve("sentinel/sentinel.conf"),
                "6380",
                "" + redis,
                "26379",
                "" + sentinel,
                "dir /data",
                "dir " + directory);

        start("redis-server", node.state().resolve("redis/redis.conf").toString());
        start("redis-sentinel", node.state().resolve("sentinel/sentinel.conf").toString());

        await().atMost(Duration.ofSeconds(30))
                .until(() ->
                        redis(redis, Deployment.text(password).strip(), "role").startsWith("master"));
        assertThat(redis(redis, "wrong", "ping")).contains("NOAUTH");
        await().atMost(Duration.ofSeconds(30))
                // It knows the other's id once it has been let in.
                .until(() -> redis(sentinel, Deployment.text(password).strip(), "sentinel", "master", "redis-main")
                        .matches("(?s).*\nrunid\n[0-9a-f]{40}\nflags\nmaster\n.*"));
        assertThat(redis(sentinel, "", "sentinel", "failover", "redis-main")).contains("NOAUTH");
    }

    private static String redis(int port, String password, String... words) {
        List<String> all = new ArrayList<>(List.of("redis-cli", "-p", Integer.toString(port)));
        all.addAll(List.of(words));
        return Bootstrapped.script(all, password.isEmpty() ? Map.of() : Map.of("REDISCLI_AUTH", password))
                .said();
    }

    @Test
    void everyEntryPointRemovesAliasHeaders() {
        Path file = Bootstrapped.in(directory).etc().resolve("traefik/traefik.yml");

        assertThat(((Map<?, ?>) ((Map<?, ?>) Deployment.yaml(file)).get("entryPoints")).values())
                .hasSize(3)
                .allMatch(entry -> Map.of("aliasHeadersStrategy", "delete").equals(((Map<?, ?>) entry).get("http")));
    }

    @Test
    void traefikStartsWithItsConfigurationWantsTheWildcardsOfTheNodeAndCutsSilentClients() throws Exception {
        Path traefik = TraefikProcess.program();
        Bootstrapped node = Bootstrapped.in(directory, Map.of("TRAEFIK_READ_TIMEOUT", "1s"));
        int ping = FreePorts.next();
        int secure = FreePorts.next();
        Path file = node.etc().resolve("traefik/traefik.yml");
        // The tests' Traefik is older than this key.
        Files.writeString(file, Deployment.text(file).replace("    http: {aliasHeadersStrategy: delete}\n", ""));
        node.edit(
                node.etc().resolve("traefik/traefik.yml"),
                "\":80\"",
                "\"127.0.0.1:" + FreePorts.next() + "\"",
                "\":443\"",
                "\"127.0.0.1:" + secure + "\"",
                "127.0.0.1:8082",
                "127.0.0.1:" + ping,
                "/etc/traefik/dynamic",
                node.etc().resolve("traefik/dynamic").toString(),
                "/var/lib/traefik",
                node.state().resolve("traefik").toString());
        node.edit(
                node.etc().resolve("traefik/dynamic/certificates.yaml"),
                "/etc/traefik/default.pem",
                node.etc().resolve("traefik/default.pem").toString());
        Path log = start(traefik.toString(), "--configfile=" + node.etc().resolve("traefik/traefik.yml"));

        HttpClient client = HttpClient.newHttpClient();
        HttpRequest request = HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + ping + "/ping"))
                .build();
        // It opens its ports a moment before it knows what to answer there.
        await().atMost(Duration.ofSeconds(30))
                .until(() -> accepts(ping)
                        && client.send(request, HttpResponse.BodyHandlers.ofString())
                                        .statusCode()
                                == 200);
        // The authority of this test is a closed port: what is asked for is in what cannot be had.
        await().atMost(Duration.ofSeconds(30))
                .untilAsserted(() -> assertThat(Deployment.text(log))
                        .contains(
                                "[\"example.org\",\"*.example.org\",\"*.node1.example.org\"]",
                                "127.0.0.1:9/directory"));
        assertThat(Deployment.text(log).lines().filter(line -> line.contains("\"level\":\"error\"")))
                .allMatch(line -> line.contains("certificate") || line.contains("acme"))
                .noneMatch(line -> line.contains("default.pem"));
        try (Socket silent = new Socket(InetAddress.getLoopbackAddress(), secure)) {
            silent.setSoTimeout(30_000);
            assertThat(silent.getInputStream().read()).isEqualTo(-1);
        }
    }

    private Path start(String... words) throws IOException {
        Path log = directory.resolve(Path.of(words[0]).getFileName() + ".log");
        ProcessBuilder builder =
                new ProcessBuilder(words).redirectErrorStream(true).redirectOutput(log.toFile());
        builder.environment().put("CF_DNS_API_TOKEN", "secret");
        started.add(builder.start());
        return log;
    }

    private static boolean accepts(int port) {
        try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
            return socket.isConnected();
        } catch (IOException notYet) {
            return false;
        }
    }
}
