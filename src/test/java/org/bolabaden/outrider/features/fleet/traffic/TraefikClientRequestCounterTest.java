package org.bolabaden.outrider.features.fleet.traffic;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.bolabaden.outrider.core.config.DiscoveredServices;
import org.bolabaden.outrider.core.config.Registry;
import org.bolabaden.outrider.core.config.TestBackends;
import org.bolabaden.outrider.core.config.load.ConfigurationDirectory;
import org.bolabaden.outrider.core.config.values.ServiceName;
import org.bolabaden.outrider.core.health.probe.ProbeRequestCountExchange.Checked;
import org.bolabaden.outrider.features.fleet.traefik.TraefikMetricKey;
import org.bolabaden.outrider.features.fleet.traefik.model.FileConfigParser;
import org.bolabaden.outrider.features.fleet.traefik.model.TraefikConfig;
import org.bolabaden.outrider.support.observe.RequestCounts;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Which of the requests that one node's Traefik has counted are clients that count at this node. */
class TraefikClientRequestCounterTest {
    private static final String HERE = "https://10.8.0.1:443";
    private static final String THERE = "https://10.8.0.2:443";
    private static final TraefikMetricKey SHOP = new TraefikMetricKey("shop@file", "shop@file", false);

    private Registry registry = TestBackends.registry(
            DiscoveredServices.of("shop.test")
                    .here("alder", HERE)
                    .at("birch", THERE)
                    .build(),
            DiscoveredServices.of("www.shop.test").here("alder", HERE).build(),
            DiscoveredServices.of("wiki.test").at("birch", THERE).build(),
            TestBackends.service(TestBackends.peer("blog.test", "birch", 8080)));
    private final TraefikClientRequestCounter clients = new TraefikClientRequestCounter();
    private final Map<String, RequestCounts> totals = new HashMap<>();
    private Optional<TraefikConfig> traefik = Optional.of(FileConfigParser.read("labels.yaml", """
            http:
              routers:
                shop: {rule: 'Host(`shop.test`) || Host(`www.shop.test`)', service: shop}
                shop-plain: {rule: 'Host(`shop.test`)', service: shop}
                cart: {rule: 'PathPrefix(`/cart`)', service: shop, parentRefs: [shop]}
                rest: {rule: 'Host(`shop.test`) || HostRegexp(`.+`)', service: rest}
              services:
                shop: {loadBalancer: {servers: [{url: 'http://172.17.0.2'}]}}
            """));
    private boolean unserved;
    private long now;

    /** Two seconds pass, with that growth of Traefik's counters and those checks. */
    private void step(Map<TraefikMetricKey, RequestCounts> grown, Map<Checked, RequestCounts> checks) {
        now += Duration.ofSeconds(2).toNanos();
        clients.next(new TraefikClientRequestCounter.Input(
                        registry, traefik, Optional.of(grown), now, checks, _ -> unserved, now))
                .forEach((service, counts) -> totals.merge(service.value(), counts, RequestCounts::plus));
    }

    private void counts(String router, String service, boolean failed, long requests) {
        step(Map.of(new TraefikMetricKey(router, service, failed), RequestCounts.timed(requests, 0, failed)), Map.of());
    }

    private static Map<Checked, RequestCounts> checks(String service, long count, double seconds) {
        return Map.of(new Checked(new ServiceName(service), false), RequestCounts.timed(count, seconds, false));
    }

    private Map<String, Long> atRest() {
        for (int i = 0; i < 4; i++) {
            step(Map.of(), Map.of());
        }
        Map<String, Long> requests = new HashMap<>();
        totals.forEach((service, counts) -> requests.put(service, counts.requests()));
        return requests;
    }

    @Test
    void aContainersRootRoutersCountForTheFirstHostOfTheirRule() {
        counts("shop@file", "shop@file", false, 30);
        counts("shop-plain@file", "shop@file", false, 2);
        counts("cart@file", "shop@file", false, 9);
        counts("rest@file", "rest@file", false, 100);

        assertThat(atRest()).isEqualTo(Map.of("shop.test", 32L));
    }

    @Test
    void aHopCountsAtTheOwnerUnlessNoOwnerGetsIt() {
        counts("wiki.test@file", "wiki.test@file", false, 30);
        counts("wiki.test@file", "wiki.test@file", true, 7);
        assertThat(atRest()).isEmpty();

        unserved = true;
        counts("wiki.test@file", "wiki.test@file", true, 5);
        counts("wiki.test:again@file", "wiki.test@file", true, 3);

        assertThat(atRest()).isEqualTo(Map.of("wiki.test", 5L));
        assertThat(totals.get("wiki.test").responses5xx()).isEqualTo(5);
    }

    @Test
    void aWrittenServiceCountsItsClientsAndNotWhatPeersSendToItsOwnBackends() {
        counts("blog.test@file", "blog.test@file", false, 30);
        counts("blog.test:static@file", "blog.test@file", false, 4);
        counts("blog.test:direct@file", "blog.test:local@file", false, 50);

        assertThat(atRest()).isEqualTo(Map.of("blog.test", 34L));
    }

    @Test
    void theUsersOwnRouterCountsForAWrittenSiteUnlessOtherNodesSendToIt(@TempDir Path directory) throws Exception {
        Files.writeString(directory.resolve("watcher.yaml"), "node: alder\n");
        Files.writeString(directory.resolve("services.yaml"), """
                version: 1
                http:
                  logs.test: {aliases: [www.logs.test], backends: ["birch:8080"]}
                  api: {hosts: [logs.test], paths: [/api], backends: ["birch:8081"]}
                  edge.test: {backends: ["alder:80"]}
                """);
        assertThat(new ConfigurationDirectory(directory, Map.of()).lint(read -> registry = read))
                .isEmpty();
        traefik = Optional.of(FileConfigParser.read("own.yaml", """
                http:
                  routers:
                    own: {rule: 'Host(`www.logs.test`)', service: own}
                    own-api: {rule: 'Host(`logs.test`) && PathPrefix(`/api`)', service: other}
                    edge: {rule: 'Host(`edge.test`)', service: other}
                    rest: {rule: 'Host(`logs.test`) || HostRegexp(`.+`)', service: other}
                  services:
                    own: {loadBalancer: {servers: [{url: 'http://birch:8080'}]}}
                """));

        counts("own@file", "own@file", false, 20);
        counts("", "own@file", false, 1);
        counts("own-api@file", "other@file", false, 5);
        counts("edge@file", "other@file", false, 7);
        counts("rest@file", "other@file", false, 100);

        assertThat(atRest()).isEqualTo(Map.of("logs.test", 21L, "api", 5L));
    }

    @Test
    void withoutRoutersLabelsTheServicesCount() {
        counts("", "shop@file", false, 30);
        counts("", "blog.test:peers@file", false, 4);
        counts("", "wiki.test@file", false, 50);

        assertThat(atRest()).isEqualTo(Map.of("shop.test", 30L, "blog.test", 4L));
    }

    @Test
    void checksAreNoClientsWhetherTheyAreToldBeforeOrAfterTraefikIsRead() {
        step(Map.of(), checks("shop.test", 1, 0));
        counts("shop@file", "shop@file", false, 3);
        step(Map.of(), Map.of());
        step(Map.of(), checks("www.shop.test", 2, 0));

        assertThat(atRest()).isEmpty();
    }

    @Test
    void aCheckThatTraefikNeverCountedCostsNoLaterClient() {
        step(Map.of(), checks("shop.test", 4, 0));
        step(Map.of(), Map.of());
        counts("shop@file", "shop@file", false, 60);

        assertThat(atRest()).isEqualTo(Map.of("shop.test", 60L));
    }

    @Test
    void manyQuickChecksChangeNeitherTheNumberNorTheMeanOfAFewSlowClients() {
        for (int round = 0; round < 100; round++) {
            int client = round % 10 == 0 ? 1 : 0;
            step(
                    Map.of(SHOP, RequestCounts.timed(3 + client, 0.003 + client * 0.5, false)),
                    checks("shop.test", 3, 0.003));
        }

        assertThat(atRest()).isEqualTo(Map.of("shop.test", 10L));
        assertThat(totals.get("shop.test").seconds()).isCloseTo(5, within(0.05));
    }

    @Test
    void requestsThatWereReadLongAgoAreNotHeldAgainWhenTheyAreFirstAskedFor() {
        Map<TraefikMetricKey, RequestCounts> grown = Map.of(SHOP, RequestCounts.timed(4, 0, false));
        long later = Duration.ofSeconds(7).toNanos();

        assertThat(clients.next(new TraefikClientRequestCounter.Input(
                        registry, traefik, Optional.of(grown), 0, Map.of(), _ -> false, later)))
                .containsEntry(new ServiceName("shop.test"), grown.get(SHOP));
    }

    @Test
    void aBusySiteCountsAllButItsNewestRequestsAtOnce() {
        counts("shop@file", "shop@file", false, 200);
        long first = totals.get("shop.test").requests();
        counts("shop@file", "shop@file", false, 200);

        assertThat(first).isEqualTo(195);
        assertThat(totals.get("shop.test").requests()).isEqualTo(395);
    }

    @Test
    void theLastRequestsOfAContainerCountAfterItsRouterHasGone() {
        counts("shop@file", "shop@file", false, 10);
        traefik = Optional.of(FileConfigParser.read("labels.yaml", ""));
        counts("shop@file", "shop@file", false, 3);

        assertThat(atRest()).isEqualTo(Map.of("shop.test", 13L));
    }
}
