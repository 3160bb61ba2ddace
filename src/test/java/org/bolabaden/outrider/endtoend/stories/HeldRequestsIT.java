package org.bolabaden.outrider.endtoend.stories;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.bolabaden.outrider.blackbox.Pki;
import org.bolabaden.outrider.core.haproxy.HaproxyVersion;
import org.bolabaden.outrider.core.haproxy.PatientSocket;
import org.bolabaden.outrider.endtoend.rig.AuthServer;
import org.bolabaden.outrider.endtoend.rig.ClientRequest;
import org.bolabaden.outrider.endtoend.rig.ClientResponse;
import org.bolabaden.outrider.endtoend.rig.Connection;
import org.bolabaden.outrider.endtoend.rig.Daemon;
import org.bolabaden.outrider.endtoend.rig.Fleet;
import org.bolabaden.outrider.endtoend.rig.FleetNode;
import org.bolabaden.outrider.endtoend.rig.FleetPhone;
import org.bolabaden.outrider.endtoend.rig.HttpMessage;
import org.bolabaden.outrider.endtoend.rig.Operator;
import org.bolabaden.outrider.endtoend.rig.Reports;
import org.bolabaden.outrider.endtoend.rig.Sites;
import org.bolabaden.outrider.endtoend.rig.Source;
import org.bolabaden.outrider.support.observe.GuardsOrWrites;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code outrider redeploy} replaces the shop's only container, which runs on alder, while its requests wait. */
@GuardsOrWrites
class HeldRequestsIT {
    private static final String SHOP = "shop.example.org";
    private static final String URL = Sites.url("shop");
    private static final int PORT = 9302;

    @TempDir
    Path directory;

    @AutoClose
    private Fleet fleet;

    private final List<String> posts = new CopyOnWriteArrayList<>();
    private final List<CompletableFuture<ClientResponse>> sent = new ArrayList<>();
    private FleetNode alder;
    private List<String> labels;

    private void install(int nodes, String... more) throws IOException {
        fleet = Fleet.installed(directory, nodes);
        alder = fleet.node(1);
        labels = Stream.concat(
                        Stream.of(
                                "traefik.http.routers.shop.rule=Host(`shop.example.org`)",
                                "traefik.http.services.shop.loadbalancer.server.port=" + PORT),
                        Stream.of(more))
                .toList();
        alder.serve(PORT, (request, _) -> {
            if (request.method().equals("POST")) {
                posts.add(request.path());
            }
            String seen = Stream.of("x-forwarded-for", "x-outrider-to", "proxy-authenticate")
                    .map(request::header)
                    .reduce("", String::concat);
            return HttpMessage.answer(200, Map.of(), seen);
        });
        runShop();
    }

    private void runShop() {
        alder.docker().run("shop", labels.toArray(String[]::new));
    }

    private void start() {
        fleet.start();
        fleet.nodes().forEach(node -> {
            fleet.client(Source.LAN)
                    .awaitStatus(200, node, ClientRequest.of(URL).loggedIn());
            awaitShop(node, 1);
        });
    }

    private static void awaitShop(FleetNode node, int healthy) {
        Reports.eventually(() -> assertThat(node.outrider()
                        .json("/api/v1/services/" + SHOP)
                        .path("healthy")
                        .asInt())
                .isEqualTo(healthy));
    }

    /**
     * Redeploys the shop. The requests are sent when all nodes miss the old container, and the new one starts when they
     * wait.
     */
    private Pki.Programs.Ended redeploy(Runnable requests) {

        return new Operator(fleet, alder)
                .redeploys(
                        () -> {
                            alder.docker().remove("shop");
                            fleet.nodes().forEach(node -> awaitShop(node, 0));
                            requests.run();
                            awaitAllWaiting();
                            runShop();
                        },
                        "--hold=2m",
                        SHOP);
    }

    private void awaitAllWaiting() {
        Reports.eventually(
                () -> assertThat(PatientSocket.ask(alder.haproxy().socket().toString(), "show table outrider:hop:hold"))
                        .contains("gpc0=" + sent.size() + " "));
    }

    private void send(Source from, FleetNode node, ClientRequest request) {
        sent.add(CompletableFuture.supplyAsync(
                () -> {
                    String address = from == Source.LAN ? node.privateAddress() : node.publicAddress();
                    try (Connection connection = fleet.client(from).connect(address, request)) {
                        return connection.waitingUpTo(Daemon.TIMEOUT).exchange(request);
                    } catch (IOException failed) {
                        return new ClientResponse(0, Map.of(), failed.toString());
                    }
                },
                Thread::startVirtualThread));
    }

    private void postAtEachNode() {
        fleet.nodes()
                .forEach(node -> send(
                        Source.STRANGER,
                        node,
                        ClientRequest.of(URL + node.name()).by("POST")));
    }

    private List<ClientResponse> answers() {
        return sent.stream().map(CompletableFuture::join).toList();
    }

    private void assertEachPostArrivedOnce(Pki.Programs.Ended ended) {
        assertThat(ended.exit()).as(ended.text()).isZero();
        assertThat(answers()).extracting(ClientResponse::status).containsOnly(200);
        assertThat(posts)
                .containsExactlyInAnyOrderElementsOf(
                        fleet.nodes().stream().map(node -> "/" + node.name()).toList());
    }

    @Test
    void heldRequestsMeetTheSitesAccessRulesWithTheirOwnAddressAndArriveOnce() throws IOException {
        install(
                2,
                "outrider.copies=single",
                "traefik.http.routers.shop.middlewares=office,login",
                "traefik.http.middlewares.office.ipallowlist.sourcerange=" + Fleet.PRIVATE_NETWORK + ",127.0.0.1",
                "traefik.http.middlewares.login.basicauth.users=" + AuthServer.BASIC_USER);
        start();

        Pki.Programs.Ended ended = redeploy(() -> {
            for (FleetNode node : fleet.nodes()) {
                ClientRequest post = ClientRequest.of(URL + node.name()).by("POST");
                send(Source.LAN, node, post.loggedIn());
                send(Source.LAN, node, post);
                send(Source.STRANGER, node, post.loggedIn().with("X-Forwarded-For", Source.LAN.address()));
            }
        });

        assertThat(ended.exit()).as(ended.text()).isZero();
        assertThat(answers()).extracting(ClientResponse::status).containsExactly(200, 401, 403, 200, 401, 403);
        assertThat(answers())
                .filteredOn(response -> response.status() == 200)
                .extracting(ClientResponse::body)
                .containsOnly(Source.LAN.address());
        assertThat(posts).containsExactlyInAnyOrder("/alder", "/birch");
    }

    @Test
    @Tag("long")
    void whatCannotBeHeldNeedsConsentAndItsReplacementIsNoSuccess() throws IOException {
        install(1, "traefik.tcp.routers.mail.rule=HostSNI(`mail.example.org`)");
        start();

        Pki.Programs.Ended asked = alder.outrider().run("redeploy", SHOP, "--", "echo", "replaced");
        Pki.Programs.Ended untouched = alder.outrider().run("redeploy", "--anyway", SHOP, "--", "true");
        Pki.Programs.Ended told = new Operator(fleet, alder).redeploys(this::runShop, "--anyway", SHOP);

        assertThat(asked.text()).contains("the TCP router mail cannot be held", "nothing was changed");
        assertThat(told.text()).contains("clients may have failed");
        assertThat(Stream.of(asked, untouched, told).map(Pki.Programs.Ended::exit))
                .containsExactly(2, 0, 1);
    }

    @Test
    @Tag("long")
    void aNodeThatIsAloneHoldsRequestsAndKeepsABadReleaseClosed() throws IOException {
        install(1);
        start();
        assertEachPostArrivedOnce(redeploy(this::postAtEachNode));

        Operator owner = new Operator(fleet, alder);
        Pki.Programs.Ended bad = owner.redeploys(() -> alder.docker().remove("shop"), "--timeout=3s", SHOP);

        assertThat(bad.exit()).isOne();
        assertThat(bad.text()).contains("clients get the maintenance page", "repeat this command");
        Reports.eventually(() ->
                assertThat(fleet.client(Source.STRANGER).ask(alder, URL).body()).contains("Down for maintenance"));
        assertThat(Reports.headline(alder)).contains("is down", "the release of shop.example.org on alder has failed");

        assertThat(owner.redeploys(this::runShop, SHOP).text()).contains("answers, and is back");
        fleet.client(Source.STRANGER).awaitStatus(200, alder, URL);
    }

    @Test
    @Tag("long")
    void aCrashIsAnOutageWithOneAlertAndTheNextContainerOpensTheSite() throws IOException {
        install(2);
        FleetPhone phone = new FleetPhone(alder);
        fleet.nodes()
                .forEach(node -> node.installed().watcher().add("notify: [" + phone.receiver("error", "5s") + "]\n"));
        start();
        Instant begun = Instant.now();

        Pki.Programs.Ended bad = new Operator(fleet, alder)
                .redeploys(
                        () -> {
                            alder.docker()
                                    .run(alder.docker()
                                            .container("shop", labels.toArray(String[]::new))
                                            .withNewId());
                            alder.docker().exit("shop", 3);
                        },
                        SHOP);

        assertThat(bad.text()).contains("does not answer after 0 s: Docker says that shop exited with code 3");
        assertThat(bad.exit()).isOne();
        Reports.eventually(() -> assertThat(phone.since(begun, "error")).anyMatch(message -> message.reports(SHOP)));
        fleet.nodes()
                .forEach(node -> Reports.eventually(
                        () -> assertThat(Reports.headline(node)).contains("the release of")));
        runShop();
        fleet.nodes().forEach(node -> fleet.client(Source.STRANGER).awaitStatus(200, node, URL));
        Reports.eventually(() -> assertThat(phone.since(begun, "error")).anyMatch(message -> message.clears(SHOP)));
        assertThat(phone.since(begun, "error"))
                .filteredOn(message -> message.reports(SHOP))
                .hasSize(1);
    }

    @Test
    @Tag("long")
    void aNodeWithoutHaproxySendsItsRequestsToTheHoldAndAnotherPathDoesNotWait() throws IOException {
        install(2);
        FleetNode birch = fleet.node(2);
        alder.docker().run("api", "traefik.http.routers.api.rule=Host(`shop.example.org`) && PathPrefix(`/api`)");
        start();
        birch.outrider().withoutHaproxy().restart();
        birch.haproxy().kill();
        Reports.awaitHop(birch, alder, "headers");

        assertEachPostArrivedOnce(redeploy(() -> {
            fleet.nodes()
                    .forEach(node -> assertThat(fleet.client(Source.STRANGER)
                                    .ask(node, URL + "api")
                                    .container())
                            .isEqualTo("api"));
            postAtEachNode();
        }));
    }

    @Test
    @Tag("long")
    void ofTwoRedeploysThatBeginAtOnceOnTwoNodesOneRuns() throws IOException {
        startWithACopyOnEachOfTwoNodes();

        List<CompletableFuture<Pki.Programs.Ended>> both = fleet.nodes().stream()
                .map(node -> CompletableFuture.supplyAsync(
                        () -> node.outrider().run("redeploy", SHOP, "--", "true"), Thread::startVirtualThread))
                .toList();

        assertThat(both)
                .map(command -> command.join().text())
                .satisfiesExactlyInAnyOrder(
                        text -> assertThat(text).contains("answers, and is back"),
                        text -> assertThat(text)
                                .contains("a redeploy of shop.example.org is running on")
                                .doesNotContain("is drained"));
    }

    @Test
    @Tag("long")
    void aRedeployMayBeginAsSoonAsThatOfAnotherNodeHasReturned() throws IOException {
        startWithACopyOnEachOfTwoNodes();

        assertThat(Stream.of(1, 2, 1, 2))
                .map(number -> fleet.node(number)
                        .outrider()
                        .run("redeploy", SHOP, "--", "true")
                        .text())
                .allMatch(text -> text.contains("answers, and is back"));
    }

    private void startWithACopyOnEachOfTwoNodes() throws IOException {
        install(2, "outrider.copies=pool");
        FleetNode birch = fleet.node(2);
        birch.serve(PORT, (_, _) -> HttpMessage.answer(200, Map.of(), ""));
        birch.docker().run("shop", labels.toArray(String[]::new));
        fleet.start();
        fleet.nodes().forEach(node -> awaitShop(node, 2));
    }

    @Test
    @Tag("long")
    void aHaproxyWithoutPauseIsNamedBeforeAnythingChanges() throws IOException {
        install(1);
        alder.haproxy().program(HaproxyVersion.V3_0.program());
        start();

        Pki.Programs.Ended refused = alder.outrider().run("redeploy", SHOP, "--", "echo", "replaced");

        assertThat(refused.exit()).isEqualTo(2);
        assertThat(refused.text())
                .contains("cannot be held: this node has HAProxy 3.0", "nothing was changed")
                .doesNotContain("replaced");
    }
}
