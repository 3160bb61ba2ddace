package org.bolabaden.outrider.endtoend.stories;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import org.bolabaden.outrider.endtoend.rig.BothHops;
import org.bolabaden.outrider.endtoend.rig.ClientRequest;
import org.bolabaden.outrider.endtoend.rig.ClientResponse;
import org.bolabaden.outrider.endtoend.rig.Daemon;
import org.bolabaden.outrider.endtoend.rig.Fleet;
import org.bolabaden.outrider.endtoend.rig.FleetClient;
import org.bolabaden.outrider.endtoend.rig.FleetNode;
import org.bolabaden.outrider.endtoend.rig.NodeOutrider;
import org.bolabaden.outrider.endtoend.rig.Reports;
import org.bolabaden.outrider.endtoend.rig.Sites;
import org.bolabaden.outrider.endtoend.rig.Source;
import org.bolabaden.outrider.support.observe.GuardsOrWrites;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * The login to Traefik's API and the key to HAProxy's listener stay secret. The entry point has TLS settings, so
 * Traefik renames routers. On alder Outrider starts before Traefik, on birch after it.
 */
@GuardsOrWrites
class KeysIT {
    private static final Pattern API_HOST = Pattern.compile("[0-9a-f]+\\.outrider\\.invalid");
    /** The file has the braces around {@code SHA} as escapes. */
    private static final Pattern API_HASH = Pattern.compile("(?<=SHA.u007d)[^\"]+");
    /** The password is in no file, so it is looked for by its form: bare, and as the value of {@code Authorization}. */
    private static final Pattern API_PASSWORD =
            Pattern.compile("\\b[0-9a-f]{48}\\b(?!\\.outrider\\.invalid)|b3V0cmlkZXI6");

    private static final Pattern HOP_KEY = Pattern.compile("(?<=-m str )[0-9a-f]{32}");

    private static final String RULE_KEY = "mellow-otter-4711";

    @TempDir
    static Path directory;

    private static Fleet fleet;
    private static final Set<String> KEYS = new TreeSet<>();

    @BeforeAll
    static void start() throws IOException {
        fleet = BothHops.fleet(directory, "http: {tls: {}}");
        FleetNode alder = fleet.node(1);
        FleetNode birch = fleet.node(2);
        birch.traefik().start();
        Sites.awaitHeard(fleet, birch, birch);
        fleet.nodes().forEach(node -> node.outrider().start());
        birch.haproxy().start();
        await().atMost(Daemon.TIMEOUT).until(() -> Files.exists(alder.outrider().rendered()));
        alder.traefik().start();
        BothHops.awaitWays(fleet);
        alder.label("hook", """
                http:
                  routers: {shop-hook: {rule: 'Host(`hook.example.org`) && Header(`X-Api-Key`, `%s`)', service: hook, tls: {}}}
                  services: {hook: %s}
                """.formatted(RULE_KEY, alder.service("hook")));
        Sites.awaitHeard(fleet, alder, birch);
        Sites.awaitHeard(fleet, birch, alder);
        fleet.nodes().forEach(node -> KEYS.add(find(API_HASH, apiFile(node))));
        KEYS.add(find(HOP_KEY, birch.haproxy().rendered()));
    }

    @AfterAll
    static void stop() {
        if (fleet != null) {
            fleet.close();
        }
    }

    private static Path apiFile(FleetNode node) {
        return node.dynamic().resolve("outrider-api.yaml");
    }

    private static String find(Pattern pattern, Path file) {
        try {
            return pattern.matcher(Files.readString(file))
                    .results()
                    .findFirst()
                    .orElseThrow()
                    .group();
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"status", "local", "discovered", "services", "backends", "plan", "events", "overview", "peers"})
    void noAnswerHasAKey(String route) throws IOException {
        String token = Files.readString(fleet.peersToken());
        for (FleetNode node : fleet.nodes()) {
            ClientRequest request = ClientRequest.of(
                    "http://%s:%d/api/v1/%s".formatted(node.privateAddress(), NodeOutrider.API_PORT, route));
            ClientResponse response =
                    fleet.client(Source.LAN).ask(node, request.with("Authorization", "Bearer " + token));

            assertThat(response.status()).isEqualTo(200);
            assertThat(response.body()).doesNotContain(KEYS).doesNotContainPattern(API_PASSWORD);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"discovered", "status", "lint"})
    void noCommandPrintsAKey(String command) {
        assertThat(fleet.node(2).outrider().run(command).text())
                .doesNotContain(KEYS)
                .doesNotContainPattern(API_PASSWORD);
    }

    @Test
    void theOtherNodeShowsNoKeyThatALabelsRuleAsksFor() {
        FleetNode birch = fleet.node(2);

        assertThat(Reports.discovered(birch).toString()).contains("X-Api-Key").doesNotContain(RULE_KEY);
        assertThat(birch.outrider().log() + birch.outrider().run("discovered").text())
                .doesNotContain(RULE_KEY);
    }

    @Test
    void noApplicationIsSentAKey() {
        for (FleetNode owner : fleet.nodes()) {
            Sites.publish(owner, "shop-of-node-" + fleet.nodes().indexOf(owner));
            ClientResponse response = fleet.client(Source.STRANGER)
                    .awaitStatus(
                            200,
                            BothHops.otherThan(fleet, owner),
                            Sites.url("shop-of-node-" + fleet.nodes().indexOf(owner)));

            assertThat(response.body() + response.headers())
                    .doesNotContain(KEYS)
                    .doesNotContainPattern(API_PASSWORD);
        }
    }

    @Test
    void outridersOwnRoutersAreNotTakenForContainers() {
        for (FleetNode node : fleet.nodes()) {
            JsonNode discovered = Reports.discovered(node);

            assertThat(discovered.path("at_home")).isEmpty();
            assertThat(discovered.path("routes").findValuesAsText("router"))
                    .isNotEmpty()
                    .allMatch(router -> router.matches(".*(marker|shop).*"));
        }
    }

    @Test
    void noLogHasAKey() {
        for (FleetNode node : fleet.nodes()) {
            assertThat(node.outrider().log() + node.haproxy().log())
                    .doesNotContain(KEYS)
                    .doesNotContainPattern(API_PASSWORD);
            assertThat(node.traefik().log()).doesNotContain(KEYS).doesNotContainPattern(API_PASSWORD);
        }
    }

    /** Until its Traefik has answered, alder cannot know the default syntax and has to name one. */
    @Test
    void aTraefikThatIsKnownGetsNoDeprecatedRuleSyntax() {
        assertThat(fleet.node(2).traefik().log()).doesNotContain("ruleSyntax");
        assertThat(fleet.node(1).outrider().rendered())
                .content()
                .contains("marker")
                .doesNotContain("ruleSyntax");
    }

    @Test
    void aLocalUserWhoReadsOutridersFilesCannotAskTraefiksApi() {
        for (FleetNode node : fleet.nodes()) {
            ClientRequest request = ClientRequest.of("https://" + find(API_HOST, apiFile(node)) + "/api/rawdata");
            String credentials = Base64.getEncoder()
                    .encodeToString(find(API_HASH, apiFile(node)).getBytes(UTF_8));
            try (FleetClient local = node.client("127.0.0.1")) {
                assertThat(local.askAt("127.0.0.1", request).status()).isEqualTo(401);
                assertThat(local.askAt("127.0.0.1", request.with("Authorization", "Basic " + credentials))
                                .status())
                        .isEqualTo(401);
            }
        }
    }
}
