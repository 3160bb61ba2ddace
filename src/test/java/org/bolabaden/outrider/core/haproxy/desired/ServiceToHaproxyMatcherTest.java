package org.bolabaden.outrider.core.haproxy.desired;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.InetAddress;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.bolabaden.outrider.core.config.Backend;
import org.bolabaden.outrider.core.config.FollowedServer;
import org.bolabaden.outrider.core.config.Service;
import org.bolabaden.outrider.core.config.TestBackends;
import org.bolabaden.outrider.core.config.values.BackendId;
import org.bolabaden.outrider.core.config.values.ServiceName;
import org.bolabaden.outrider.core.haproxy.Plans;
import org.bolabaden.outrider.core.haproxy.socket.ActualState;
import org.bolabaden.outrider.core.haproxy.socket.ServerRef;
import org.bolabaden.outrider.core.haproxy.socket.ServerState;
import org.bolabaden.outrider.core.haproxy.socket.ServerStates;
import org.bolabaden.outrider.core.haproxy.socket.WorkerInfo;
import org.bolabaden.outrider.support.names.Endpoint;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ServiceToHaproxyMatcherTest {
    private final Map<ServerRef, ServerState> servers = new LinkedHashMap<>();

    @ParameterizedTest
    @ValueSource(
            strings = {
                "redis-main",
                "be_redis-main",
                "bk_redis_main",
                "backend_redis.main",
                "Redis_Main_back",
                "redis-main-servers",
                "be_redis_main_backend",
                "redis-main_be"
            })
    void aServiceTakesTheBackendOfItsNameHoweverItIsDressed(String name) {
        haproxy(name, "a", "10.0.0.1", 1);

        assertThat(bind(Plans.service("redis-main").ready("x", 9)).backends())
                .containsEntry(new ServiceName("redis-main"), name);
    }

    @Test
    void theExactNameGoesBeforeADressedOneAndIsNotClaimedTwice() {
        haproxy("be_web", "a", "10.0.0.1", 1);
        haproxy("web", "a", "10.0.0.1", 1);

        assertThat(bind(Plans.service("be_web").ready("x", 9).and("web").ready("y", 9))
                        .backends())
                .containsExactlyInAnyOrderEntriesOf(
                        Map.of(new ServiceName("be_web"), "be_web", new ServiceName("web"), "web"));
    }

    @Test
    void anotherNameIsBoundWhenAllItsServersAreOfOneService() {
        haproxy("cache", "one", "10.0.0.1", 6379);
        haproxy("cache", "two", "10.0.0.2", 6379);
        haproxy("mixed", "one", "10.0.0.1", 6379);
        haproxy("mixed", "other", "10.0.0.9", 80);

        ServiceToHaproxyMapping mapping =
                bind(Plans.service("redis-main").ready("10.0.0.1", 6379).ready("10.0.0.2", 6379));

        assertThat(mapping.backends()).containsExactly(Map.entry(new ServiceName("redis-main"), "cache"));
        assertThat(mapping.servers()).containsEntry(id("redis-main", "10.0.0.2", 6379), new ServerRef("cache", "two"));
    }

    @Test
    void aBackendWithFurtherServersIsTakenOnlyIfItHasAllOfTheService() {
        haproxy("farm", "one", "10.0.0.1", 80);
        haproxy("farm", "sorry", "10.0.0.9", 80);
        Plans shop = Plans.service("shop").ready("10.0.0.1", 80).ready("10.0.0.2", 80);
        assertThat(bind(shop).backends()).isEmpty();

        haproxy("farm", "two", "10.0.0.2", 80);
        assertThat(bind(shop).backends()).containsValue("farm");
    }

    @Test
    void aCompanionIsBoundToNoServiceOfItsOwn() {
        haproxy("old.org", "a:80", "10.0.0.1", 80);
        haproxy("old.org:local", "a:80", "10.0.0.1", 80);

        assertThat(bind(Plans.service("new.org").http().ready("10.0.0.1", 80)).backends())
                .containsExactly(Map.entry(new ServiceName("new.org"), "old.org"));
    }

    @Test
    void aBackendThatTwoServicesCouldOwnIsNobodys() {
        haproxy("edge", "one", "10.0.0.1", 80);

        assertThat(bind(Plans.service("a.org")
                                .ready("10.0.0.1", 80)
                                .and("b.org")
                                .ready("10.0.0.1", 80))
                        .backends())
                .isEmpty();
    }

    @Test
    @Timeout(10)
    void aNewServiceBesideThousandsOnTheSameHostIsNobodysAtOnce() {
        Plans all = Plans.service("new.org").ready("10.0.0.1", 80);
        for (int i = 0; i < 30_000; i++) {
            haproxy("s" + i + ".org", "one", "10.0.0.1", 80);
            all = all.and("s" + i + ".org").ready("10.0.0.1", 80);
        }

        Map<ServiceName, String> backends = bind(all).backends();

        assertThat(backends.size()).isEqualTo(30_000);
        assertThat(backends.get(new ServiceName("new.org"))).isNull();
    }

    @Test
    void aServerIsFoundByNameThenAddressThenHostNameThenHostThenFirstLabel() {
        haproxy("pool", "exact.org:1", "10.9.9.9", 9);
        haproxy("pool", "s2", "10.0.0.2", 2);
        server("pool", "s3", "10.9.9.9", 3, "named.org");
        haproxy("pool", "whole.org", "10.9.9.9", 9);
        haproxy("pool", "label", "10.9.9.9", 9);
        haproxy("pool", "twice", "10.9.9.9", 9);

        ServiceToHaproxyMapping mapping = bind(Plans.service("pool")
                .ready("exact.org", 1)
                .ready("10.0.0.2", 2)
                .ready("named.org", 3)
                .ready("whole.org", 4)
                .ready("label.org", 5)
                .ready("twice.org", 6)
                .ready("twice.net", 6));

        assertThat(mapping.servers())
                .containsExactlyInAnyOrderEntriesOf(Map.of(
                        id("pool", "exact.org", 1), new ServerRef("pool", "exact.org:1"),
                        id("pool", "10.0.0.2", 2), new ServerRef("pool", "s2"),
                        id("pool", "named.org", 3), new ServerRef("pool", "s3"),
                        id("pool", "whole.org", 4), new ServerRef("pool", "whole.org"),
                        id("pool", "label.org", 5), new ServerRef("pool", "label")));
    }

    @Test
    void whatWasBoundByAddressStaysBoundWhenTheAddressMoves() {
        haproxy("cache", "one", "10.0.0.1", 6379);
        List<Service> services = Plans.service("redis-main").ready("node", 6379).registry();
        ServiceToHaproxyMapping before = ServiceToHaproxyMatcher.bind(
                services,
                backend -> Optional.of(InetAddress.ofLiteral("10.0.0.1")),
                actual(),
                ServiceToHaproxyMapping.NONE);

        ServiceToHaproxyMapping after = ServiceToHaproxyMatcher.bind(
                services, backend -> Optional.of(InetAddress.ofLiteral("10.0.0.7")), actual(), before);

        assertThat(after).isEqualTo(before);
        assertThat(after.servers()).hasSize(1);
    }

    @Test
    void onlyServersOfOurMakingAreSurplus() {
        haproxy("pool", "gone.org:80", "10.0.0.1", 80);
        haproxy("pool", "stays.org:80", "10.0.0.2", 80);
        haproxy("pool", "by-hand", "10.0.0.3", 80);
        haproxy("other", "gone.org:80", "10.0.0.1", 80);

        ServiceToHaproxyMapping mapping = bind(Plans.service("pool").ready("stays.org", 80));

        assertThat(mapping.surplus(actual()))
                .containsExactly(Map.entry("pool", List.of(new ServerRef("pool", "gone.org:80"))));
    }

    @Test
    void theExactNameGoesBeforeADressedOneThatHaproxyHasFirst() {
        haproxy("be_web", "a", "10.0.0.1", 1);
        haproxy("web", "a", "10.0.0.1", 1);

        assertThat(bind(Plans.service("web").ready("x", 9)).backends())
                .containsExactly(Map.entry(new ServiceName("web"), "web"));
    }

    @Test
    void aBackendThatIsReachedByAUrlIsFoundAmongThoseAndAnotherIsNot() {
        haproxy("site", "by-hand", "10.0.0.9", 9);
        haproxy("site:edge", "edge.org:443", "10.0.0.1", 443);
        haproxy("site:edge", "node1:80", "10.0.0.2", 80);

        ServiceToHaproxyMapping mapping =
                bind(Plans.service("site").http().ready("node1", 80).tls("edge.org"));

        assertThat(mapping.servers())
                .containsExactly(Map.entry(id("site", "edge.org", 443), new ServerRef("site:edge", "edge.org:443")));
    }

    @Test
    void anAddressThatTheRegistryGivesAsALiteralNeedsNoLookUp() {
        haproxy("cache", "one", "10.0.0.1", 6379);

        ServiceToHaproxyMapping mapping = ServiceToHaproxyMatcher.bind(
                Plans.service("redis-main").ready("10.0.0.1", 6379).registry(),
                backend -> Optional.empty(),
                actual(),
                ServiceToHaproxyMapping.NONE);

        assertThat(mapping.servers())
                .containsExactly(Map.entry(id("redis-main", "10.0.0.1", 6379), new ServerRef("cache", "one")));
    }

    @Test
    void aServerOfTheSameNameInAnotherBackendIsNotTheOneThatItHad() {
        haproxy("pool", "one", "10.9.9.9", 9);
        ServiceToHaproxyMapping before =
                new ServiceToHaproxyMapping(Map.of(), Map.of(id("pool", "node", 80), new ServerRef("old", "one")));

        ServiceToHaproxyMapping mapping = ServiceToHaproxyMatcher.bind(
                Plans.service("pool").ready("node", 80).registry(), ServiceToHaproxyMatcher::literal, actual(), before);

        assertThat(mapping.servers()).isEmpty();
    }

    @Test
    void aBackendFollowsItsAddressToAnotherSlotOfAServerTemplate() {
        server("web", "web1", "10.0.0.1", 80, "web.example.org");
        server("web", "web2", "10.0.0.2", 80, "web.example.org");
        Plans plans = Plans.service("web").ready("10.0.0.1", 80);
        ServiceToHaproxyMapping before = bind(plans);

        server("web", "web1", "10.0.0.2", 80, "web.example.org");
        server("web", "web2", "10.0.0.1", 80, "web.example.org");

        assertThat(bindAfter(before, plans).servers())
                .containsExactly(Map.entry(id("web", "10.0.0.1", 80), new ServerRef("web", "web2")));
    }

    @ParameterizedTest
    @ValueSource(strings = {"web.example.org", "10.0.0.1"})
    void aBackendLeavesAnEmptiedSlotForOneThatHasItsNameOrAddress(String host) {
        server("web", "web1", "10.0.0.1", 80, "web.example.org");
        emptySlot("web2");
        emptySlot("web3");
        Plans plans = Plans.service("web").ready(host, 80);
        ServiceToHaproxyMapping before = bind(plans);

        emptySlot("web1");
        server("web", "web3", "10.0.0.1", 80, "web.example.org");

        assertThat(bindAfter(before, plans).servers())
                .containsExactly(Map.entry(id("web", host, 80), new ServerRef("web", "web3")));
    }

    @Test
    void aBackendKeepsItsEmptiedSlotWhileNoOtherHasItsAddress() {
        server("web", "web1", "10.0.0.2", 80, "web.example.org");
        server("web", "web2", "10.0.0.1", 80, "web.example.org");
        Plans plans = Plans.service("web").ready("10.0.0.1", 80);
        ServiceToHaproxyMapping before = bind(plans);

        emptySlot("web2");

        assertThat(bindAfter(before, plans).servers())
                .containsExactly(Map.entry(id("web", "10.0.0.1", 80), new ServerRef("web", "web2")));
    }

    @Test
    void aNameTakesAnEmptySlotOnlyWhileNoneIsFilled() {
        emptySlot("web1");
        emptySlot("web2");
        Plans plans = Plans.service("web").ready("web.example.org", 80);
        assertThat(bind(plans).servers().values()).containsExactly(new ServerRef("web", "web1"));

        server("web", "web2", "10.0.0.1", 80, "web.example.org");

        assertThat(bind(plans).servers().values()).containsExactly(new ServerRef("web", "web2"));
    }

    @ParameterizedTest
    @CsvSource({"10.0.0.1, 80, true", "10.0.0.1, 0, true", "10.0.0.2, 80, false", "10.0.0.1, 81, false"})
    void aFollowedServerIsBoundUntilHaproxyMovesIt(String address, int port, boolean bound) {
        haproxy("be_app", "one", address, port);
        Backend listed = TestBackends.peer("app", "10.0.0.1", 80);
        Backend followed = new Backend(
                listed.id(),
                listed.node(),
                listed.address(),
                listed.local(),
                listed.weight(),
                listed.url(),
                listed.backendTls(),
                listed.check(),
                listed.protocol(),
                Optional.of(
                        new FollowedServer("be_app", "one", false, false, false, FollowedServer.Checking.REGULARLY)));

        ServiceToHaproxyMapping mapping = ServiceToHaproxyMatcher.bind(
                List.of(TestBackends.service(followed)),
                ServiceToHaproxyMatcher::literal,
                actual(),
                ServiceToHaproxyMapping.NONE);

        assertThat(mapping.backends()).containsExactly(Map.entry(new ServiceName("app"), "be_app"));
        assertThat(mapping.servers().containsKey(followed.id())).isEqualTo(bound);
    }

    private ServiceToHaproxyMapping bind(Plans plans) {
        return bindAfter(ServiceToHaproxyMapping.NONE, plans);
    }

    private ServiceToHaproxyMapping bindAfter(ServiceToHaproxyMapping before, Plans plans) {
        return ServiceToHaproxyMatcher.bind(plans.registry(), ServiceToHaproxyMatcher::literal, actual(), before);
    }

    /** Adds a slot of a {@code server-template} for which HAProxy's resolver has no address. */
    private void emptySlot(String server) {
        ServerRef ref = new ServerRef("web", server);
        servers.put(
                ref,
                ServerStates.plain(ref, Optional.empty(), 80, 0, 32, 1, 1, Optional.of("web.example.org"), 0, 0, 0));
    }

    private ActualState actual() {
        return new ActualState(new WorkerInfo(1, "3.2", 1), servers, Map.of(), Map.of());
    }

    private void haproxy(String backend, String server, String address, int port) {
        server(backend, server, address, port, null);
    }

    private void server(String backend, String server, String address, int port, String fqdn) {
        ServerRef ref = new ServerRef(backend, server);
        servers.put(
                ref,
                ServerStates.plain(
                        ref,
                        Optional.of(InetAddress.ofLiteral(address)),
                        port,
                        2,
                        0,
                        1,
                        1,
                        Optional.ofNullable(fqdn),
                        0,
                        0,
                        0));
    }

    private static BackendId id(String service, String host, int port) {
        return new BackendId(new ServiceName(service), new Endpoint(host, port));
    }
}
