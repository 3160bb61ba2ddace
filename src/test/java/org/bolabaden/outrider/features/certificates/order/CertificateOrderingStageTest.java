package org.bolabaden.outrider.features.certificates.order;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.vertx.core.Vertx;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.awaitility.core.ThrowingRunnable;
import org.bolabaden.outrider.core.config.load.ConfigurationDirectory;
import org.bolabaden.outrider.core.config.settings.NodeSettings;
import org.bolabaden.outrider.features.certificates.order.acme.AcmeKeyPairs;
import org.bolabaden.outrider.features.certificates.order.acme.PebbleServer;
import org.bolabaden.outrider.features.certificates.order.acme.RenewalWindow;
import org.bolabaden.outrider.features.certificates.store.CertificateOrderService;
import org.bolabaden.outrider.features.certificates.store.CertificateWithKey;
import org.bolabaden.outrider.features.dns.update.NamedServer;
import org.bolabaden.outrider.features.dns.update.TxtRecordClient;
import org.bolabaden.outrider.features.fleet.certificates.CertificateNames;
import org.bolabaden.outrider.features.fleet.traefik.model.ApiConfigParser;
import org.bolabaden.outrider.features.fleet.traefik.model.FileConfigParser;
import org.bolabaden.outrider.features.fleet.traefik.model.TraefikConfig;
import org.bolabaden.outrider.support.http.VertxHttpClient;
import org.bolabaden.outrider.support.process.FreePorts;
import org.bolabaden.outrider.support.process.Opened;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Orders from a real Pebble, which asks a real BIND. */
@Tag("slow")
class CertificateOrderingStageTest {
    private static final CertificateNames DOMAIN = CertificateNames.of("example.org", "*.example.org");
    // The one name that has an address in the zone.
    private static final String SITE = "ns.example.org";

    private static Vertx vertx;

    @AutoClose
    private final Opened started = new Opened();

    private final int httpPort = FreePorts.next();
    private Path directory;
    private NamedServer named;
    private PebbleServer pebble;

    @BeforeAll
    static void loop() {
        vertx = Vertx.vertx();
    }

    @AfterAll
    static void noLoop() {
        vertx.close();
    }

    @BeforeEach
    void servers(@TempDir Path temporary) throws IOException {
        directory = temporary;
        named = new NamedServer(directory);
        pebble = new PebbleServer(directory, named.port(), httpPort);
        started.add(named);
        started.add(pebble);
    }

    private OrderingNode node(String name, int listener, String host, String more) throws IOException {
        String api = "api: {listen: '127.0.0.1:%d'}".formatted(listener - 11);
        OrderingNode node = new OrderingNode(name, directory, vertx, named.port(), host, pebble.settings(), api, more);
        node.httpPort = httpPort;
        started.add(node);
        return node;
    }

    private OrderingNode withDns(String name) throws IOException {
        return withDns(name, FreePorts.next(), "shop.example.org");
    }

    private OrderingNode withDns(String name, int listener, String host) throws IOException {
        return node(name, listener, host, """
                dns: {provider: rfc2136, server: '127.0.0.1:%d', zone: example.org, key_file: %s, names: [example.org], address: 203.0.113.5}
                """.formatted(named.port(), named.key()));
    }

    private static void join(OrderingNode one, OrderingNode other) {
        one.peers.add(other);
        other.peers.add(one);
    }

    private static void eventually(ThrowingRunnable assertions) {
        await().atMost(Duration.ofMinutes(2)).untilAsserted(assertions);
    }

    private static void awaitCertificate(OrderingNode node) {
        eventually(() -> assertThat(node.told("certificate_ordered"))
                .as(node.events::toString)
                .isNotEmpty());
    }

    private static String awaitFailure(OrderingNode node) {
        eventually(() -> assertThat(node.told("certificate_order_failed"))
                .as(node.events::toString)
                .isNotEmpty());
        return node.told("certificate_order_failed").getFirst();
    }

    @Test
    void threeNodesThatCannotHearEachOtherAllGetTheWildcardAndLeaveNoRecord() throws Exception {
        pebble.start();
        List<OrderingNode> nodes = List.of(
                withDns("alder").start(),
                withDns("birch").start(),
                withDns("cedar").start());

        nodes.forEach(CertificateOrderingStageTest::awaitCertificate);

        assertThat(nodes).allSatisfy(node -> {
            assertThat(node.held()).extracting(held -> held.metadata().names()).containsExactly(DOMAIN);
            assertThat(node.told("certificate_order_failed")).isEmpty();
        });
        eventually(() -> assertThat(named.texts("_acme-challenge.example.org")).isEmpty());
    }

    @Test
    void theAuthoritysWindowSaysWhenItIsDueAndTheRenewalNamesItsPredecessor() throws Exception {
        pebble.start();
        OrderingNode node = withDns("alder").start();
        awaitCertificate(node);
        // Pebble does not find a predecessor whose serial number needs a leading zero byte, as one in 256 does.
        while (node.held().getFirst().chain().getFirst().getSerialNumber().toByteArray()[0] == 0) {
            renew(node, node.held().getFirst());
        }
        CertificateWithKey first = node.held().getFirst();
        Instant start = Instant.now().plus(Duration.ofDays(2));
        pebble.suggest(first.chain().getFirst(), new RenewalWindow(start, start.plusSeconds(7_200)));

        node.close();
        node.start();

        eventually(() -> assertThat(node.orders().orders())
                .singleElement()
                .satisfies(order -> assertThat(order.due().orElseThrow())
                        .isBetween(start.minusSeconds(1), start.plusSeconds(3_600))));
        renew(node, first);
        assertThat(node.held().getFirst().chain().getFirst().getPublicKey())
                .isNotEqualTo(first.chain().getFirst().getPublicKey());
        assertThat(pebble.logged("is a replacement of")).isOne();
        assertThat(pebble.logged("There are now 2 accounts")).isZero();
    }

    private static void renew(OrderingNode node, CertificateWithKey held) {
        await().until(() -> Instant.now().isAfter(held.metadata().notBefore().plusSeconds(1)));
        assertThat(node.orders().renew(Optional.of("shop.example.org"))).containsExactly(DOMAIN);
        eventually(() -> assertThat(node.held()).hasSize(1).doesNotContain(held));
    }

    @Test
    void aNodeWhoseClockIsMonthsAheadOrdersOnce() throws Exception {
        pebble.start();
        OrderingNode node = withDns("alder");
        node.clockError = Duration.ofDays(100);
        awaitCertificate(node.start());

        node.close();
        node.start();

        eventually(() -> assertThat(node.orders().orders()).singleElement().satisfies(order -> {
            assertThat(order.state()).isEmpty();
            assertThat(order.due().orElseThrow())
                    .isBefore(node.held().getFirst().metadata().notAfter());
        }));
        assertThat(pebble.issued()).isOne();
    }

    @Test
    void anAuthorityThatIsDownIsToldAtOnceAndAskedAgain() throws Exception {
        OrderingNode node = withDns("alder").start();
        assertThat(awaitFailure(node)).contains("cannot be reached", "certificates.directory");

        pebble.start();
        node.orders().renew(Optional.empty());

        awaitCertificate(node);
        eventually(() -> assertThat(node.told("certificate_order_recovered")).hasSize(1));
    }

    @Test
    void aDnsProviderThatIsDownIsToldAndCostsNoValidation() throws Exception {
        pebble.start();
        named.close();

        assertThat(awaitFailure(withDns("alder").start())).contains("TXT record", "cannot be reached", "check 'dns:'");
        assertThat(pebble.logged("POST /order-plz")).isZero();
    }

    @Test
    void aNodeWithoutDnsLeavesItsNamesToThePeersWildcard() throws Exception {
        pebble.start();
        OrderingNode alder = withDns("alder");
        OrderingNode birch = node("birch", httpPort, SITE, "");
        join(alder, birch);
        alder.start();
        birch.start();

        eventually(() -> assertThat(birch.held())
                .extracting(held -> held.metadata().names())
                .containsExactly(DOMAIN));
        eventually(() -> assertThat(birch.orders().orders()).isEmpty());
        assertThat(pebble.issued()).isOne();
    }

    @Test
    void aNodeThatWantsNothingItselfAnswersTheChallengeOfItsPeer() throws Exception {
        pebble.start();
        OrderingNode alder = node("alder", FreePorts.next(), SITE, "");
        OrderingNode birch = node("birch", httpPort, "intranet", "");
        join(alder, birch);
        birch.start();

        awaitCertificate(alder.start());

        assertThat(alder.told("certificate_ordered").getFirst()).contains(SITE, "http-01");
    }

    /** Returns a node whose Traefik has a login at port 80, and reads the files in a directory of the node's name. */
    private OrderingNode behindALogin(String name, int listener, String host) throws IOException {
        OrderingNode node = node(
                name,
                listener,
                host,
                "templates: [{input: 'builtin:traefik-http', output: %s}]"
                        .formatted(directory.resolve(name + "/outrider.yaml")));
        TraefikConfig api = ApiConfigParser.read(
                List.of(FileConfigParser.yaml("{name: web, address: ':80', http: {middlewares: [login@file]}}")
                        .node()),
                ApiConfigParser.Lists.EMPTY,
                ApiConfigParser.Lists.EMPTY,
                Optional.of(false));
        node.traefik = Optional.of(api.with(
                FileConfigParser.read("user.yaml", "http: {middlewares: {login: {basicAuth: {users: [a]}}}}")));
        return node;
    }

    @Test
    void everyNodeTakesPort80BeforeTheAuthorityIsAskedAndGivesItBackWithTheOrder() throws Exception {
        pebble.start();
        OrderingNode alder = behindALogin("alder", httpPort, SITE);
        OrderingNode birch = behindALogin("birch", FreePorts.next(), "intranet");
        alder.timeout = Duration.ofHours(1);
        List<Path> routers = List.of(
                directory.resolve("alder/outrider-orders.yaml"), directory.resolve("birch/outrider-orders.yaml"));
        join(alder, birch);
        birch.start();
        alder.start();

        eventually(() -> assertThat(routers)
                .allSatisfy(file -> assertThat(file).content().contains("HostSNI(`*`) && !ClientIP(")));
        assertThat(pebble.logged("POST /chalZ/")).isZero();

        alder.serve(List.of("intranet"));

        eventually(() -> assertThat(routers).allSatisfy(file -> assertThat(file).doesNotExist()));
    }

    /** Starts a server that answers every request with a page of its own. */
    private void page(String address, int port) throws IOException, InterruptedException {
        VertxHttpClient.await(
                vertx.createHttpServer()
                        .requestHandler(request -> request.response().end("another page"))
                        .listen(port, address)
                        .onSuccess(server -> started.add(server::close)),
                Duration.ofSeconds(30));
    }

    private static void awaitCertificateFor(OrderingNode node, String host) {
        eventually(() -> assertThat(node.held())
                .as(node.events::toString)
                .anyMatch(held -> held.metadata().names().covers(host)));
    }

    @Test
    void aHomeRouterThatAnswersTheSelfTestDoesNotStopTheOrderAndTheKeyIsEcdsa() throws Exception {
        pebble.start();
        OrderingNode node = node("alder", httpPort, SITE, "");
        node.httpPort = FreePorts.next();
        page("127.0.0.1", node.httpPort);

        awaitCertificate(node.start());

        assertThat(node.told("certificate_order_failed")).isEmpty();
        assertThat(node.held().getFirst().chain().getFirst().getPublicKey().getAlgorithm())
                .isEqualTo("EC");
    }

    @Test
    void aRightNameDoesNotWaitForTheSelfTestsOfEightStaleOnes() throws Exception {
        pebble.start();
        page("127.0.0.2", httpPort);
        Set<String> tested = ConcurrentHashMap.newKeySet();
        List<String> stale = IntStream.rangeClosed(1, 8)
                .mapToObj(n -> "moved" + n + ".example.org")
                .toList();
        OrderingNode node = node("alder", httpPort, SITE, "");
        node.timeout = Duration.ofMinutes(5);
        node.dns = host -> {
            tested.add(host);
            return List.of(InetAddress.ofLiteral(stale.contains(host) ? "127.0.0.2" : "127.0.0.1"));
        };
        node.serve(stale);
        node.start();
        eventually(() -> assertThat(tested).containsAll(stale));

        node.serve(Stream.concat(stale.stream(), Stream.of(SITE)).toList());

        awaitCertificateFor(node, SITE);
        assertThat(node.told("certificate_order_failed")).isEmpty();
    }

    @Test
    void aRefusalHasTheAuthoritysWordsAndTheAddressThatIsInTheWay() throws Exception {
        pebble.start();
        named.add("dead.example.org A 127.0.0.2");
        OrderingNode node = node("alder", httpPort, "dead.example.org", "");
        node.dns = host -> List.of(InetAddress.ofLiteral("127.0.0.1"), InetAddress.ofLiteral("127.0.0.2"));

        assertThat(awaitFailure(node.start()))
                .contains("the CA refused (connection)", "no answer comes from port 80 of 127.0.0.2:");

        CertificateOrderService.Order order = node.orders().orders().getFirst();
        assertThat(order.due().orElseThrow())
                .isBefore(order.failure().orElseThrow().at().plusSeconds(31));
    }

    @Test
    void everyNodeTellsOfAClosedPortWhileTheSelfTestStillRuns() throws Exception {
        pebble.start();
        OrderingNode alder = node("alder", FreePorts.next(), SITE, "");
        OrderingNode birch = node("birch", FreePorts.next(), "intranet", "");
        alder.timeout = Duration.ofMinutes(5);
        join(alder, birch);
        birch.start();
        alder.start();

        eventually(() -> assertThat(List.of(alder, birch))
                .allSatisfy(node -> assertThat(node.orders().orders())
                        .anyMatch(order -> order.state()
                                .startsWith("alder is requesting it, but no answer comes from port 80 of 127.0.0.1"))));
    }

    @Test
    void aNameThatGetsItsRecordAfterARefusalIsOrderedWithoutACommand() throws Exception {
        pebble.start();
        OrderingNode node = node("alder", httpPort, "late.example.org", "");
        node.dns = named::addresses;
        assertThat(awaitFailure(node.start())).contains("the CA refused", "late.example.org has no address in DNS");
        Instant usual = node.orders().orders().getFirst().due().orElseThrow();

        named.add("late.example.org A 127.0.0.1");

        awaitCertificate(node);
        assertThat(Instant.now()).isBefore(usual);
    }

    @Test
    void aClosedAccountIsReplaced() throws Exception {
        pebble.start();
        OrderingNode node = node("alder", httpPort, SITE, "");
        awaitCertificate(node.start());
        Path file = directory.resolve("alder/state/certificates/orders/account.pem");
        String closed = Files.readString(file);
        pebble.deactivate(AcmeKeyPairs.read(closed));

        node.serve(List.of(SITE, "www.parked.example.org"));

        awaitCertificateFor(node, "www.parked.example.org");
        assertThat(node.told("certificate_account_replaced"))
                .singleElement()
                .asString()
                .contains("deactivated");
        assertThat(node.told("certificate_order_failed")).isEmpty();
        assertThat(file).content().isNotEqualTo(closed);
    }

    @Test
    void anInnerViewThatHidesTheRecordDoesNotStopTheOrder() throws Exception {
        pebble.start();
        NamedServer inner = started.add(new NamedServer(directory.resolve("inner")));
        OrderingNode node = withDns("alder");
        node.dnsPort = inner.port();

        awaitCertificate(node.start());

        assertThat(node.told("certificate_order_failed")).isEmpty();
    }

    @Test
    @Tag("long")
    void aRightNameDoesNotWaitForAWildcardWhoseRecordNeverShows() throws Exception {
        pebble.start();
        NamedServer inner = started.add(new NamedServer(directory.resolve("inner")));
        OrderingNode node = withDns("alder", httpPort, "shop.example.org");
        node.dnsPort = inner.port();
        node.blind = Duration.ofHours(1);
        node.start();
        eventually(() -> assertThat(named.texts("_acme-challenge.example.org")).isNotEmpty());
        named.add("nas.lab.example.org A 127.0.0.1", "_acme-challenge.lab.example.org CNAME elsewhere.example.net.");

        node.serve(List.of("shop.example.org", "nas.lab.example.org"));

        awaitCertificate(node);
        assertThat(node.told("certificate_ordered"))
                .singleElement()
                .asString()
                .contains("nas.lab.example.org: validated by http-01");
        assertThat(named.texts("_acme-challenge.example.org")).isNotEmpty();

        Path watcher = directory.resolve("alder/watcher.yaml");
        Files.writeString(watcher, Files.readString(watcher).replaceFirst("dns: .*", ""));
        node.serve(List.of("nas.lab.example.org"));

        eventually(() -> assertThat(named.texts("_acme-challenge.example.org"))
                .as("the records of an order that is given up")
                .isEmpty());
    }

    @Test
    void afterARefusalTheAuthoritysNameServerGetsLongerToCatchUp() throws Exception {
        String challenge = "_acme-challenge.example.org";
        Path far = Files.createDirectory(directory.resolve("far"));
        NamedServer lagging = new NamedServer(far);
        pebble = new PebbleServer(far, lagging.port(), httpPort);
        started.add(lagging);
        started.add(pebble);
        pebble.start();
        OrderingNode node = withDns("alder");
        node.margins = List.of(Duration.ZERO, Duration.ofSeconds(10));
        assertThat(awaitFailure(node.start())).contains("the CA refused");
        eventually(() -> assertThat(named.texts(challenge)).isEmpty());

        node.orders().renew(Optional.of("*.example.org"));
        await().during(Duration.ofSeconds(2)).until(() -> named.texts(challenge).size() >= 2);
        lagging.add(named.texts(challenge).stream()
                .map(text -> challenge + " TXT \"" + text + "\"")
                .toArray(String[]::new));

        awaitCertificate(node);
    }

    @Test
    void whereOneKindOfChallengeCannotWorkTheOtherIsTried() throws Exception {
        pebble.start();
        named.add("_acme-challenge.lab.example.org CNAME elsewhere.example.net.", "nas.lab.example.org A 127.0.0.1");
        OrderingNode node = withDns("alder", httpPort, "nas.lab.example.org");
        node.serve(List.of("nas.lab.example.org", "hidden.second.test"));
        node.dns = named::addresses;

        node.start();

        eventually(() -> assertThat(String.join("\n", node.told("certificate_ordered")))
                .as(node.events::toString)
                .contains("nas.lab.example.org: validated by http-01", "hidden.second.test: validated by dns-01"));
        assertThat(node.orders().orders())
                .allMatch(order -> order.failure().isEmpty())
                .filteredOn(CertificateOrderService.Order::skipped)
                .singleElement()
                .satisfies(order -> assertThat(order.state()).contains("this wildcard is optional", "is a CNAME"));
    }

    @Test
    void theRecordsOfAnOrderThatWasCutShortAreRemovedAtTheNextStart() throws Exception {
        TxtRecordClient.Text text = new TxtRecordClient.Text("_acme-challenge.shop.spf.example.org", "d".repeat(43));
        OrderingNode node = withDns("alder");
        NodeSettings settings = new ConfigurationDirectory(directory.resolve("alder"), Map.of()).settings();
        ChallengeSolverDependencies.ofTheMachine(vertx)
                .texts(settings, new OrderStateFiles(settings.stateDir(), event -> {}))
                .orElseThrow()
                .add(text);
        assertThat(named.texts(text.name())).contains(text.value());
        assertThat(named.addresses("shop.spf.example.org")).isNotEmpty();

        node.start();

        eventually(() -> assertThat(named.texts(text.name())).doesNotContain(text.value()));
        assertThat(named.addresses("shop.spf.example.org")).isNotEmpty();
    }

    @Test
    @Tag("long")
    void aRefusalHoldsBackThePeerAndOutlivesARestart() throws Exception {
        pebble.start();
        OrderingNode alder = node("alder", httpPort, "nowhere.example.org", "").start();
        assertThat(awaitFailure(alder)).contains("the CA refused", "nowhere.example.org");
        eventually(() -> assertThat(directory.resolve("alder/state/certificates/orders/orders.json"))
                .content()
                .contains("refusal"));
        alder.close();
        OrderingNode birch = node("birch", FreePorts.next(), "nowhere.example.org", "");
        join(alder, birch);

        alder.start();
        birch.start();

        eventually(() -> assertThat(birch.orders().orders()).singleElement().satisfies(order -> {
            assertThat(order.failure()).isPresent();
            CertificateOrderService.Failure failure = order.failure().orElseThrow();
            assertThat(failure.reason()).contains("the CA refused");
            assertThat(order.due().orElseThrow()).isAfterOrEqualTo(failure.at().plusSeconds(60));
        }));
    }
}
