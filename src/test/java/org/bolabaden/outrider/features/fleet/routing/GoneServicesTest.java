package org.bolabaden.outrider.features.fleet.routing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.bolabaden.outrider.features.fleet.discovery.routes.TestRoutes.HERE;
import static org.bolabaden.outrider.features.fleet.discovery.routes.TestRoutes.NOW;
import static org.bolabaden.outrider.features.fleet.discovery.routes.TestRoutes.OTHER;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.bolabaden.outrider.core.config.values.NodeName;
import org.bolabaden.outrider.core.config.values.ServiceName;
import org.bolabaden.outrider.core.plan.Plan;
import org.bolabaden.outrider.core.plan.PlanInput;
import org.bolabaden.outrider.core.plan.Planner;
import org.bolabaden.outrider.features.fleet.discovery.routes.NodeRoute;
import org.bolabaden.outrider.features.fleet.discovery.routes.TestRoutes;
import org.bolabaden.outrider.features.fleet.gone.GoneFile;
import org.bolabaden.outrider.features.fleet.gone.GoneNotes;
import org.bolabaden.outrider.features.fleet.gone.GoneServices;
import org.bolabaden.outrider.features.fleet.reports.LocalRoutingReport;
import org.bolabaden.outrider.features.fleet.routing.names.RequestedName;
import org.bolabaden.outrider.features.fleet.routing.saved.RoutingStateStore;
import org.bolabaden.outrider.features.fleet.routing.saved.ServicesExpectedAfterRestore;
import org.bolabaden.outrider.features.fleet.traefik.model.ApiConfigParser;
import org.bolabaden.outrider.features.fleet.traefik.model.Configs;
import org.bolabaden.outrider.features.fleet.traefik.model.TraefikConfig;
import org.bolabaden.outrider.support.events.Cause;
import org.bolabaden.outrider.support.events.Event;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Two nodes decide second by second, while containers of node1 stop, go and return. */
class GoneServicesTest {

    private static final String NODES = "nodes: {node1: {address: 10.8.0.1}, node2: {address: 10.8.0.2}}\n";
    private static final String TEMPLATES =
            "templates: [{input: 'builtin:traefik-http', output: /etc/traefik/dynamic/outrider.yaml}]\n";
    private static final String RUNS = "running/Up 1 hour";
    private static final String CRASHED = "exited/Exited (3) 2 seconds ago";
    private static final String STOPPED = "exited/Exited (143) 2 seconds ago";
    private static final Duration A_DAY = Duration.ofDays(1);

    @TempDir
    Path directory;

    private Instant now = NOW;
    private Host owner;
    private Host other;

    /** The kinds of label, each with the service that it makes. */
    enum Label {
        HTTP_ROUTER("shop.example.org", "'traefik.http.routers.shop.rule': 'Host(`shop.example.org`)'"),
        TCP_ROUTER("shop.example.org", "'traefik.tcp.routers.shop.rule': 'HostSNI(`shop.example.org`)'"),
        OUTRIDER_HTTP("shop.example.org", "'outrider.http': 'shop.example.org'"),
        OUTRIDER_TCP("shop", "'outrider.tcp': '5432:80'");

        final String service;
        final String text;

        Label(String service, String text) {
            this.service = service;
            this.text = text;
        }
    }

    /**
     * A container.
     *
     * @param state Docker's State and Status, with a slash between them
     */
    private record Listed(String name, String labels, String state, boolean restricted) {

        String json() {
            String[] words = state.split("/", 2);
            String ports = runs() ? "{'PrivatePort': 80, 'PublicPort': 8080}" : "";
            return "{'Id': '%s', 'Names': ['/%s'], 'State': '%s', 'Status': '%s', 'Labels': {%s}, 'Ports': [%s]}"
                    .formatted(name, name, words[0], words[1], labels, ports)
                    .replace('\'', '"');
        }

        boolean runs() {
            return state.equals(RUNS);
        }

        /** Returns its entry in the list of Traefik's API, if it has a router of that protocol. */
        Stream<String> router(String protocol) {
            if (!runs() || !labels.startsWith("'traefik." + protocol)) {
                return Stream.empty();
            }
            return Stream.of(
                    "{name: %s@docker, rule: '%s', entryPoints: [websecure], service: app, tls: {}, middlewares: [%s]}"
                            .formatted(name, labels.split("'", -1)[3], restricted ? "staff@docker" : ""));
        }
    }

    /** A node with its Docker and its Traefik. */
    private final class Host {
        final DecidingNode node;
        final List<Event> events = new ArrayList<>();
        List<Listed> containers = List.of();
        RoutingDecision last;
        boolean up = true;

        Host(NodeName name) throws Exception {
            node = new DecidingNode(name, Files.createDirectory(directory.resolve(name.value())), now)
                    .reconfigured(TEMPLATES + "public: false\ndiscovery: {docker: /run/docker.sock}", NODES, now);
        }

        void has(Listed... all) {
            containers = List.of(all);
        }

        void decide(Host peer) throws Exception {
            if (peer.up && peer.last != null) {
                node.hears(peer.last.report());
            }
            last = node.lists(containers.stream().map(Listed::json).toList().toString())
                    .reads(traefik())
                    .decides(now);
            last.discovered().orElseThrow().goneEvents().forEach(events::add);
        }

        private TraefikConfig traefik() {
            return Configs.api(
                    "[{name: websecure, address: ':443', proxyProtocol: {trustedIPs: [10.8.0.0/24]},"
                            + " forwardedHeaders: {trustedIPs: [10.8.0.0/24]}}]",
                    lists("http", "{url: 'http://app:8080'}"),
                    lists("tcp", "{address: 'app:8080'}"));
        }

        private ApiConfigParser.Lists lists(String protocol, String server) {
            return Configs.lists(
                    containers.stream()
                            .flatMap(one -> one.router(protocol))
                            .collect(Collectors.joining(", ", "[", "]")),
                    "[{name: app@docker, loadBalancer: {servers: [" + server + "]}}]",
                    "[{name: staff@docker, ipAllowList: {sourceRange: [192.168.0.0/16]}}]");
        }

        void restart() throws Exception {
            Path state = Files.createTempDirectory(directory, "state");
            GoneNotes saved = last.discovered().orElseThrow().saved().gone();
            GoneFile.write(state, saved);
            assertThat(GoneFile.read(state)).isEqualTo(saved);
            last = node.restarted(last, now).unread().decides(now);
        }

        GoneServices gone() {
            return last.planned().gone();
        }

        List<String> down() {
            return gone().down().keySet().stream().map(ServiceName::value).toList();
        }

        List<String> told() {
            return events.stream().map(Event::name).toList();
        }

        List<Cause> causes() {
            return gone().causes().toList();
        }

        List<String> askers() {
            return last.planned().names().rows().stream()
                    .map(RequestedName::description)
                    .distinct()
                    .toList();
        }
    }

    @BeforeEach
    void twoNodes() throws Exception {
        owner = new Host(HERE);
        other = new Host(OTHER);
    }

    private static Listed shop(Label label, String state) {
        return new Listed("shop", label.text, state, false);
    }

    private static Listed pooled(Label label, String state) {
        return new Listed("shop", label.text + ", 'outrider.copies': 'pool'", state, false);
    }

    private static Listed site(String name, String rule, String state) {
        return new Listed(name, "'traefik.http.routers.%s.rule': '%s'".formatted(name, rule), state, false);
    }

    private void seconds(int count) throws Exception {
        for (int second = 0; second < count; second++) {
            now = now.plusSeconds(1);
            for (Host host : List.of(owner, other)) {
                if (host.up) {
                    host.decide(host == owner ? other : owner);
                }
            }
        }
    }

    private void after(Duration time) throws Exception {
        seconds(8);
        now = now.plus(time);
        seconds(8);
    }

    private void runsAndEnds(Label label, String state) throws Exception {
        owner.has(shop(label, RUNS));
        seconds(3);
        owner.has(shop(label, state));
    }

    private void ownerDies() throws Exception {
        owner.up = false;
        other.node.knowsDead(Map.of(HERE, now));
        seconds(8);
    }

    @ParameterizedTest
    @EnumSource
    void anExitedContainerStaysDownOnAllNodesAndAcrossRestartsUntilItIsBack(Label label) throws Exception {
        runsAndEnds(label, CRASHED);
        after(A_DAY);
        for (Host host : List.of(owner, other)) {
            assertThat(host.told()).containsExactly("route_lost");
            host.restart();
            assertThat(host.down()).containsExactly(label.service);
            host.events.clear();
        }
        after(A_DAY);

        for (Host host : List.of(owner, other)) {
            assertThat(host.down()).containsExactly(label.service);
            assertThat(host.gone().why(HERE, label.service)).contains("Docker says that shop exited with code 3");
            assertThat(host.causes())
                    .singleElement()
                    .satisfies(cause ->
                            assertThat(cause.next()).contains("docker logs shop", "outrider forget " + label.service));
            assertThat(host.askers()).singleElement().asString().contains("shop", "on node1");
        }

        owner.has(shop(label, RUNS));
        seconds(3);

        assertThat(other.gone().all()).isEmpty();
        assertThat(other.told()).containsExactly("route_lost", "route_back");
    }

    @ParameterizedTest
    @EnumSource
    void aSiteThatARestoreHasNotBroughtBackStaysDownUntilItRunsAgain(Label label) throws Exception {
        owner.has(shop(label, RUNS));
        seconds(3);
        Path state = Files.createDirectory(directory.resolve("backup"));
        new RoutingStateStore(Files.createDirectory(state.resolve("restored-from")), _ -> {})
                .save(owner.last.discovered().orElseThrow().saved());

        assertExpectedAfterARestore(label, state);
    }

    @ParameterizedTest
    @EnumSource
    void aSiteThatIsNewerThanTheBackupStaysDownToo(Label label) throws Exception {
        seconds(3);
        Path state = Files.createDirectory(directory.resolve("backup"));
        new RoutingStateStore(Files.createDirectory(state.resolve("restored-from")), _ -> {})
                .save(owner.last.discovered().orElseThrow().saved());
        owner.has(shop(label, RUNS));
        seconds(3);
        new RoutingStateStore(Files.createDirectory(state.resolve("restored-by")), _ -> {})
                .save(other.last.discovered().orElseThrow().saved());

        assertExpectedAfterARestore(label, state);
    }

    @ParameterizedTest
    @EnumSource
    void aSiteThatWasForgottenBeforeTheRestoreIsNotExpected(Label label) throws Exception {
        runsAndEnds(label, STOPPED);
        seconds(3);
        other.node.forgets(label.service, now);
        seconds(3);
        Path state = Files.createDirectory(directory.resolve("backup"));
        new RoutingStateStore(Files.createDirectory(state.resolve("restored-by")), _ -> {})
                .save(other.last.discovered().orElseThrow().saved());
        Files.writeString(state.resolve("restored.json"), "{\"pending\": true}");
        var restored = owner.last.running().settings().node();

        ServicesExpectedAfterRestore.keepExpected(restored, state, _ -> {}, now);

        assertThat(new RoutingStateStore(state, _ -> {}).last().gone().of(restored))
                .isEmpty();
    }

    private void assertExpectedAfterARestore(Label label, Path state) throws Exception {
        Files.writeString(state.resolve("restored.json"), "{\"pending\": true}");

        ServicesExpectedAfterRestore.keepExpected(
                owner.last.running().settings().node(), state, _ -> {}, now);
        owner.last = owner.node
                .restarted(new RoutingStateStore(state, _ -> {}).last(), now)
                .unread()
                .decides(now);
        owner.has();
        after(A_DAY);

        assertThat(state.resolve("restored.json")).content().doesNotContain("true");
        assertThat(other.down()).containsExactly(label.service);
        assertThat(other.causes())
                .singleElement()
                .extracting(Cause::why)
                .asString()
                .contains("restored without its container");
        owner.has(shop(label, RUNS));
        seconds(3);
        assertThat(other.gone().all()).isEmpty();
    }

    @ParameterizedTest
    @EnumSource
    void aContainerThatIsStoppedAndRemovedEndsWithoutAnAlert(Label label) throws Exception {
        runsAndEnds(label, STOPPED);
        seconds(3);
        owner.has();
        seconds(2);

        assertThat(other.down()).isEmpty();
        assertThat(other.gone().ended()).containsOnlyKeys(new ServiceName(label.service));
        assertThat(other.askers()).isEmpty();

        after(A_DAY);

        assertThat(other.told()).containsExactly("route_removed");
        assertThat(other.gone().all()).isEmpty();
        assertThat(other.last.running().registry().services()).isEmpty();
    }

    @Test
    void twoHundredPreviewsEndWithoutAnAlert() throws Exception {
        owner.has(IntStream.range(0, 200)
                .mapToObj(number -> site("pr" + number, "Host(`pr" + number + ".example.org`)", RUNS))
                .toArray(Listed[]::new));
        seconds(2);
        owner.has();
        seconds(7);

        assertThat(other.down()).isEmpty();
        assertThat(other.told()).hasSize(200).containsOnly("route_removed");
    }

    @ParameterizedTest
    @EnumSource
    void aContainerThatComposeRecreatesIsNeitherRemovedNorLost(Label label) throws Exception {
        runsAndEnds(label, "created/Created");
        seconds(3);
        owner.has(shop(label, RUNS));
        seconds(8);

        assertThat(other.told()).isEmpty();
        assertThat(other.gone().all()).isEmpty();
    }

    @Test
    void aContainerThatSablierHasStoppedIsNotDown() throws Exception {
        String labels = Label.HTTP_ROUTER.text + ", 'sablier.enable': 'true'";
        owner.has(new Listed("shop", labels, RUNS, false));
        seconds(3);
        owner.has(new Listed("shop", labels, STOPPED, false));
        seconds(8);
        assertThat(other.down()).isEmpty();

        owner.has(new Listed("shop", labels, CRASHED, false));
        seconds(2);
        assertThat(other.down()).containsExactly("shop.example.org");
    }

    @Test
    void aContainerThatRunsWithoutItsRouterIsDownAndNeedsNoStart() throws Exception {
        runsAndEnds(Label.HTTP_ROUTER, "running/Up 2 hours (unhealthy)");
        after(A_DAY);

        assertThat(other.causes()).singleElement().satisfies(cause -> {
            assertThat(cause.why()).isEqualTo("on node1, Docker calls shop unhealthy");
            assertThat(cause.next()).contains("docker inspect shop").doesNotContain("docker start");
        });
    }

    @Test
    void anOwnerOfAnEarlierReleaseSaysNothingSoItsNameIsForgottenAfterTenMinutes() throws Exception {
        owner.up = false;
        NodeRoute stopped = TestRoutes.route("shop.example.org").gone(now);
        other.node.hears(new LocalRoutingReport(Optional.of(TestRoutes.at("10.8.0.1", stopped)), List.of()));
        after(Duration.ofMinutes(9));
        assertThat(other.down()).containsExactly("shop.example.org");

        seconds(60);

        assertThat(other.told()).containsExactly("route_lost", "route_forgotten");
    }

    @Test
    void theOperatorSeesAStoppedNameAsAServiceWithoutBackendsAndNoRemovedOne() throws Exception {
        owner.has(shop(Label.TCP_ROUTER, RUNS), site("blog", "Host(`blog.example.org`)", RUNS));
        seconds(3);
        owner.has(shop(Label.TCP_ROUTER, CRASHED));
        seconds(3);
        PlanInput input = PlanInput.judged(
                other.last.running().registry(),
                other.last.running().settings().healthChecks().pool(),
                Map.of(),
                now);
        Plan planned = Planner.plan(1, input).plan();
        Plan ofProxies = new Plan(1, planned.services(), planned.hopConfig(), other.last.planned());

        assertThat(ofProxies.services()).containsOnlyKeys(new ServiceName("blog.example.org"));
        assertThat(ExpectedServicesCalculator.of(ofProxies).services())
                .containsOnlyKeys(new ServiceName("shop.example.org"));
    }

    @Test
    void aStoppedPathIsDownAlthoughAnotherContainerHasTheHost() throws Exception {
        String path = "Host(`shop.example.org`) && PathPrefix(`/api`)";
        owner.has(shop(Label.HTTP_ROUTER, RUNS), site("api", path, RUNS));
        seconds(3);
        owner.has(shop(Label.HTTP_ROUTER, RUNS), site("api", path, STOPPED));
        after(A_DAY);

        assertThat(other.down()).containsExactly("shop.example.org_api");
        assertThat(other.gone().toForget("shop.example.org")).hasSize(1);
    }

    @ParameterizedTest
    @EnumSource
    void besideACopyAStoppedCopyIsNoFaultAndACrashedOneIsWorthALook(Label label) throws Exception {
        other.has(pooled(label, RUNS));
        owner.has(pooled(label, RUNS));
        seconds(3);
        owner.has(pooled(label, CRASHED));
        after(A_DAY);

        assertThat(other.down()).isEmpty();
        assertThat(other.causes())
                .extracting(Cause::title)
                .containsExactly("a copy of " + label.service + " on node1 has failed");

        owner.has(pooled(label, RUNS));
        seconds(3);
        owner.has(pooled(label, STOPPED));
        after(A_DAY);

        assertThat(other.gone().all()).isEmpty();
        assertThat(other.told()).isEmpty();
    }

    @ParameterizedTest
    @EnumSource
    void forgettingReachesANodeThatWasAwayAndCoversOnlyThatOutage(Label label) throws Exception {
        runsAndEnds(label, STOPPED);
        seconds(8);
        owner.up = false;
        other.node.forgets(label.service, now);
        seconds(1);
        other.restart();
        assertThat(other.down()).isEmpty();

        owner.restart();
        owner.up = true;
        seconds(3);
        assertThat(owner.down()).isEmpty();
        assertThat(other.told()).containsExactly("route_lost", "route_forgotten");

        runsAndEnds(label, STOPPED);
        seconds(4);
        assertThat(owner.down()).containsExactly(label.service);
        assertThat(other.down()).containsExactly(label.service);
    }

    @ParameterizedTest
    @EnumSource
    void aNameThatIsForgottenAfterADayLeavesTheProxiesAndDoesNotReturn(Label label) throws Exception {
        runsAndEnds(label, CRASHED);
        after(A_DAY);
        other.node.forgets(label.service, now);
        after(A_DAY);

        for (Host host : List.of(owner, other)) {
            assertThat(host.told()).containsExactly("route_lost", "route_forgotten");
            assertThat(host.gone().all()).isEmpty();
            assertThat(host.last.running().registry().services()).isEmpty();
        }
    }

    @ParameterizedTest
    @EnumSource
    void aDeadNodesNameStaysDownUntilItIsForgottenAndAgainAtItsNextDeath(Label label) throws Exception {
        runsAndEnds(label, RUNS);
        ownerDies();
        after(A_DAY);
        assertThat(other.down()).containsExactly(label.service);

        other.node.forgets(label.service, now);
        after(Duration.ofDays(40));
        other.restart();
        seconds(1);
        assertThat(other.down()).isEmpty();
        assertThat(other.askers()).isEmpty();

        owner.up = true;
        other.node.knowsDead(Map.of());
        seconds(3);
        assertThat(other.gone().all()).isEmpty();

        ownerDies();
        assertThat(other.down()).containsExactly(label.service);
    }

    @Test
    void theNamesOfANodeThatLeavesTheFleetAreForgotten() throws Exception {
        runsAndEnds(Label.HTTP_ROUTER, RUNS);
        ownerDies();
        other.node
                .reconfigured("discovery: {}", "nodes: {node2: {address: 10.8.0.2}}", now)
                .knowsDead(Map.of());
        seconds(2);

        assertThat(other.gone().all()).isEmpty();
        assertThat(other.events).singleElement().satisfies(event -> {
            assertThat(event.name()).isEqualTo("route_forgotten");
            assertThat(event.reason()).contains("the service has not come back, and node1 has left the fleet");
        });
    }

    @ParameterizedTest
    @EnumSource(names = {"HTTP_ROUTER", "TCP_ROUTER"})
    void withoutDockerTheEndIsForgettingAndNoRecovery(Label label) throws Exception {
        owner.node.reconfigured(TEMPLATES + "public: false\ndiscovery: {}", NODES, now);
        runsAndEnds(label, CRASHED);
        after(Duration.ofMinutes(9));
        assertThat(other.gone().why(HERE, label.service).orElseThrow()).contains("without discovery.docker");
        assertThat(other.down()).containsExactly(label.service);

        seconds(60);

        assertThat(other.down()).isEmpty();
        assertThat(owner.told()).containsExactly("route_lost", "route_forgotten");
        assertThat(other.told()).containsExactly("route_lost", "route_forgotten");
    }

    @Test
    void aStoppedOwnerKeepsItsProtectedNameFromAnOpenRivalAndRemovalDoesNotShortenThat() throws Exception {
        Listed blog = site("blog", "Host(`blog.example.org`)", RUNS);
        owner.has(blog, new Listed("shop", Label.HTTP_ROUTER.text, RUNS, true));
        seconds(3);
        other.has(shop(Label.HTTP_ROUTER, RUNS));
        seconds(3);
        owner.has(blog);
        after(Duration.ofMinutes(9));
        assertThat(rivalIsRefused()).as("nine minutes after the removal").isTrue();

        owner.has(blog, new Listed("shop", Label.HTTP_ROUTER.text, RUNS, true));
        seconds(3);
        owner.has(blog, new Listed("shop", Label.HTTP_ROUTER.text, CRASHED, true));
        after(A_DAY);
        assertThat(rivalIsRefused()).as("a day after the crash").isTrue();
        assertThat(other.down()).containsExactly("shop.example.org");

        owner.has(blog, new Listed("shop", Label.HTTP_ROUTER.text, RUNS, true));
        seconds(3);
        assertThat(rivalIsRefused()).as("after the return").isTrue();
    }

    private boolean rivalIsRefused() {
        return owner.last.planned().names().forHost("shop.example.org").stream()
                .anyMatch(row ->
                        row.node().orElseThrow().equals(OTHER) && row.refusal().isPresent());
    }
}
