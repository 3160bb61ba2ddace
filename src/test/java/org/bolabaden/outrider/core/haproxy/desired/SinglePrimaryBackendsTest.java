package org.bolabaden.outrider.core.haproxy.desired;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.bolabaden.outrider.core.config.values.BackendId;
import org.bolabaden.outrider.core.config.values.ServiceName;
import org.bolabaden.outrider.core.config.values.Weight;
import org.bolabaden.outrider.core.haproxy.desired.SinglePrimaryBackends.Pool;
import org.bolabaden.outrider.core.haproxy.socket.ServerRef;
import org.bolabaden.outrider.core.plan.ServerPlan.Admin;
import org.bolabaden.outrider.core.plan.ServerStateChangeOptions;
import org.bolabaden.outrider.support.names.Endpoint;
import org.junit.jupiter.api.Test;

class SinglePrimaryBackendsTest {
    private static final ServiceName SERVICE = new ServiceName("redis");
    private static final ServerRef A = new ServerRef("cache", "one");
    private static final ServerRef B = new ServerRef("cache", "node2:6379");
    private static final ServerRef LOCAL = new ServerRef("cache:local", "node1:6379");
    private static final ServerRef UNLISTED = new ServerRef("cache", "node9:6379");
    private static final ServerRef BY_HAND = new ServerRef("cache", "by-hand");

    private static DesiredState.Server server(ServerRef ref, String node, Admin admin) {
        return new DesiredState.Server(
                ref,
                new BackendId(SERVICE, new Endpoint(node, 6_379)),
                admin,
                Weight.DEFAULT,
                Optional.empty(),
                6_379,
                Weight.DEFAULT,
                false,
                false,
                ServerStateChangeOptions.PLAIN);
    }

    private static SinglePrimaryBackends of(Admin a, Admin b) {
        return SinglePrimaryBackends.of(
                new DesiredState(List.of(new DesiredState.Pool(
                        List.of(server(A, "node1", a), server(B, "node2", b), server(LOCAL, "node1", a)),
                        List.of(),
                        true,
                        false))),
                UserHaproxyConfig.NONE);
    }

    @Test
    void whoIsReadyMayHaveSessionsInEachOfHaproxysBackends() {
        SinglePrimaryBackends pools = of(Admin.READY, Admin.DRAIN);

        assertThat(pools.pools())
                .isEqualTo(Map.of(
                        "cache",
                        new Pool(SERVICE, Map.of("one", "node1:6379", "node2:6379", "node2:6379"), Set.of("one")),
                        "cache:local",
                        new Pool(SERVICE, Map.of("node1:6379", "node1:6379"), Set.of("node1:6379"))));
        assertThat(pools.isEmpty()).isFalse();
    }

    @Test
    void whileNobodyIsReadyWhoDrainsKeepsItsSessions() {
        assertThat(of(Admin.MAINT, Admin.DRAIN).stale(B)).isFalse();
        assertThat(of(Admin.MAINT, Admin.DRAIN).stale(A)).isTrue();
        assertThat(of(Admin.READY, Admin.DRAIN).stale(B)).isTrue();
        assertThat(of(Admin.MAINT, Admin.MAINT).stale(B)).isTrue();
    }

    @Test
    void aServerOfOursThatIsNoLongerListedMustHaveNoSessionsAndAnOperatorsOwnIsLeftAlone() {
        SinglePrimaryBackends pools = of(Admin.READY, Admin.MAINT);

        assertThat(pools.stale(UNLISTED)).isTrue();
        assertThat(pools.stale(BY_HAND)).isFalse();
        assertThat(pools.stale(new ServerRef("web", "node2:6379"))).isFalse();
        assertThat(pools.pools().get("cache").endpoint("one")).isEqualTo("node1:6379");
        assertThat(pools.pools().get("cache").endpoint("node9:6379")).isEqualTo("node9:6379");
    }

    @Test
    void whoLeftIsWhoWasOfferedAndIsNoMore() {
        assertThat(of(Admin.MAINT, Admin.READY).left(of(Admin.READY, Admin.MAINT)))
                .containsExactlyInAnyOrder(A, LOCAL);
        assertThat(of(Admin.READY, Admin.MAINT).left(of(Admin.READY, Admin.MAINT)))
                .isEmpty();
        assertThat(SinglePrimaryBackends.NONE.left(of(Admin.READY, Admin.MAINT)))
                .as("it is exclusive no more")
                .isEmpty();
    }

    @Test
    void aPoolThatIsSharedIsNoneOfThem() {
        DesiredState shared = new DesiredState(
                List.of(new DesiredState.Pool(List.of(server(A, "node1", Admin.READY)), List.of(), false, false)));

        assertThat(SinglePrimaryBackends.of(shared, UserHaproxyConfig.NONE)).isSameAs(SinglePrimaryBackends.NONE);
        assertThat(SinglePrimaryBackends.NONE.isEmpty()).isTrue();
    }
}
