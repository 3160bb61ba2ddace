package org.bolabaden.outrider.released;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.awaitility.core.ThrowingRunnable;
import org.bolabaden.outrider.blackbox.Sidecar;
import org.bolabaden.outrider.endtoend.rig.Fleet;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.AfterParameterizedClassInvocation;
import org.junit.jupiter.params.BeforeParameterizedClassInvocation;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Two nodes of a release's fleet are upgraded while no other node answers, and know all that the release knew. Birch
 * discovers and has its registry from its peers. Douglas has HAProxy at its edge and pulls its registry with git.
 *
 * <p>The tests look only at what the nodes answer and write, so they hold however the stored files are read.
 */
@ParameterizedClass
@MethodSource("releases")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class ReleasedFleetIT {
    @TempDir
    static Path directories;

    @Parameter
    Path release;

    private static UpgradedNode birch;
    private static UpgradedNode douglas;

    static List<Path> releases() {
        return Released.spanningWith("fleet");
    }

    @BeforeParameterizedClassInvocation
    static void upgrade(Path release) throws IOException {
        Fleet.requireRoot();
        birch = new UpgradedNode(release, directories.resolve(release.getFileName() + "-birch"), "birch", 12);
        douglas = new UpgradedNode(release, directories.resolve(release.getFileName() + "-douglas"), "douglas", 14);
        birch.startHaproxy();
        birch.startOutrider();
        douglas.startOutrider();
        List.of(birch, douglas).forEach(UpgradedNode::awaitAnswer);
    }

    @AfterParameterizedClassInvocation
    static void stop() {
        Stream.of(birch, douglas).flatMap(Stream::ofNullable).forEach(UpgradedNode::close);
    }

    private static void eventually(ThrowingRunnable assertions) {
        await().atMost(Sidecar.TIMEOUT).pollInSameThread().untilAsserted(assertions);
    }

    /** Each value with its path. Today's JSON may have further fields. */
    private static Stream<String> values(String path, JsonNode json) {
        if (json.isObject()) {
            return json.propertyStream().flatMap(field -> values(path + "/" + field.getKey(), field.getValue()));
        }
        return json.isArray()
                ? IntStream.range(0, json.size()).boxed().flatMap(index -> values(path + "/" + index, json.get(index)))
                : Stream.of(path + " = " + json)
                        .filter(_ ->
                                !StoredFiles.FOR_OLDER_PROGRAMS.matcher(path).matches());
    }

    private static void assertKept(JsonNode today, JsonNode recorded, String... pointers) {
        for (String pointer : pointers) {
            assertThat(recorded.at(pointer).isMissingNode())
                    .as("%s is recorded", pointer)
                    .isFalse();
            assertThat(values(pointer, today.at(pointer)))
                    .containsAll(values(pointer, recorded.at(pointer)).toList());
        }
    }

    @Test
    void theCertificatesTheAccountAndTheOrdersWithTheirFailuresAreKept() {
        for (UpgradedNode node : List.of(birch, douglas)) {
            eventually(() -> assertKept(
                    node.report(), node.recorded("report"), "/certificates/held", "/certificates/orders/thumbprint"));
            // An order may have ended between the release's last report and its stop.
            Path orders = node.recordedFile("state/certificates/orders/orders.json");
            eventually(() -> assertKept(node.report().at("/certificates/orders"), Released.json(orders), "/history"));
            // On a slow machine the next order is due by now, and the node shows that order's failure.
            String failure = "the (authority|CA) refused|the CA at \\S+ cannot be reached";
            assertThat(node.get("certificates").toString()).containsPattern(failure);
        }
    }

    @Test
    void theProxiesKeepTheirCertificatesAndScripts() throws IOException {
        eventually(() -> assertThat(birch.file("dynamic/outrider-orders.yaml")).doesNotExist());

        assertSame(birch, "dynamic/outrider-certificates.yaml");
        assertSame(birch, "haproxy/outrider-nodes.pem");
        assertThat(douglas.file("haproxy/outrider-auth.lua")).exists();
        try (Stream<Path> files = Files.list(douglas.recordedFile("haproxy/outrider-certificates"))) {
            assertThat(files)
                    .hasSize(3)
                    .allSatisfy(file -> assertSame(douglas, "haproxy/outrider-certificates/" + file.getFileName()));
        }
    }

    private static void assertSame(UpgradedNode node, String file) {
        assertThat(node.file(file)).hasSameTextualContentAs(node.recordedFile(file));
    }

    @Test
    void theRoutesAndHopsOfAllNodesAreKnown() {
        eventually(() ->
                assertKept(birch.get("discovered"), birch.recorded("discovered"), "/routes", "/hops", "/written"));
    }

    @Test
    void thePeersHearTheSameRoutesAndLeases() {
        eventually(() -> assertKept(
                birch.report(),
                birch.recorded("report"),
                "/discovered/routes",
                "/discovered/home",
                "/discovered/facts/https",
                "/discovered/passed"));
    }

    @Test
    void containersOfOtherNodesKeepTheirNamesAndPorts() {
        assertThat(birch.get("services").findValuesAsText("name")).contains("git", "pad.example.org");
        assertThat(birch.file("haproxy/tcp.cfg")).content().containsPattern("bind \\S*:2222");
    }

    @Test
    void theDrainOfASilentPeerHolds() {
        for (UpgradedNode node : List.of(birch, douglas)) {
            assertThat(node.get("drains").toString()).contains("shop.example.net/alder:9000", "kept for later");
        }
    }

    @Test
    void theRegistryFromPeersAndFromGitIsInForce() {
        eventually(() -> assertKept(birch.report(), birch.recorded("report"), "/edition", "/registry/version"));
        eventually(() -> assertKept(douglas.report(), douglas.recorded("report"), "/registry/version"));
    }

    @Test
    void incidentsThatHaveEndedAndThatGoOnAreListed() throws IOException {
        List<String> began = Stream.concat(
                        Files.readAllLines(birch.recordedFile("state/history/incidents.jsonl")).stream()
                                .filter(line -> !line.isEmpty())
                                .map(line -> new Sidecar.Response(200, "", line).json()),
                        Released.json(birch.recordedFile("state/history/open.json"))
                                .path("incidents")
                                .valueStream())
                .map(incident -> incident.path("began").asText())
                .toList();

        eventually(() ->
                assertThat(birch.get("incidents").findValuesAsText("began")).containsAll(began));
    }

    @Test
    void renderedFilesAreTakenForOutridersOwnAndKeepTheirRoutersAndKey() throws IOException {
        String key =
                Released.json(birch.recordedFile("state/hops.json")).path("key").asText();

        eventually(() -> assertThat(birch.log()).contains("output_written"));
        for (String file : List.of("dynamic/outrider.yaml", "dynamic/outrider-passed.yaml")) {
            assertThat(routers(birch.file(file))).containsAll(routers(birch.recordedFile(file)));
        }
        assertThat(birch.file("haproxy/tcp.cfg")).content().contains(key);
        assertThat(birch.log() + douglas.log())
                .doesNotContain("state_unreadable", "output_edited", "output_not_adopted", "output_adopted");
    }

    private static List<String> routers(Path file) throws IOException {
        return new YAMLMapper()
                .readTree(file.toFile()).findValues("routers").stream()
                        .flatMap(JsonNode::propertyStream)
                        .map(router -> router.getKey())
                        .toList();
    }

    @Test
    void theUsersLoginInTraefikIsRememberedWhileTraefikIsDown() {
        eventually(() -> assertThat(birch.log()).containsPattern("router_held.*admin@file"));
    }

    /**
     * The time decides which names of the dead node may move, and no response shows it. So this test looks for it in
     * the state.
     */
    @Test
    void aDeadNodeKeepsTheTimeOfItsDeath() throws IOException {
        String death = Released.json(birch.recordedFile("state/owners.json"))
                .at("/dead/cedar")
                .asText();
        eventually(() -> assertThat(birch.log()).containsPattern("peer_down.*cedar"));

        assertThat(death).isNotEmpty();
        assertThat(birch.file("state/owners.json")).content().contains(death);
    }

    @Test
    @Order(Integer.MAX_VALUE)
    void onceTraefikAnswersTheListOfWhatWasDiscoveredIsTheSameAndLeftoversAreGone() throws IOException {
        birch.startTraefik();

        eventually(() -> assertKept(
                birch.get("discovered"),
                birch.recorded("discovered"),
                "/on",
                "/routes",
                "/passed",
                "/applications",
                "/hops",
                "/at_home/0/router",
                "/at_home/0/rule"));
        eventually(() -> assertThat(birch.file("dynamic/outrider-acme.yaml")).doesNotExist());
        assertThat(routers(birch.file("dynamic/outrider-hop.yaml")))
                .containsAll(routers(birch.recordedFile("dynamic/outrider-hop.yaml")));
    }
}
