package org.bolabaden.outrider.core.haproxy.desired;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetAddress;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.bolabaden.outrider.core.config.BackendAction;
import org.bolabaden.outrider.core.config.values.ServiceName;
import org.bolabaden.outrider.core.config.values.Weight;
import org.bolabaden.outrider.core.haproxy.Plans;
import org.bolabaden.outrider.core.haproxy.socket.ActualState;
import org.bolabaden.outrider.core.haproxy.socket.ProxyStats;
import org.bolabaden.outrider.core.haproxy.socket.ServerRef;
import org.bolabaden.outrider.core.haproxy.socket.ServerState;
import org.bolabaden.outrider.core.haproxy.socket.ServerStates;
import org.bolabaden.outrider.core.haproxy.socket.WorkerInfo;
import org.junit.jupiter.api.Test;

/** The plan for a backend whose haproxy.cfg the user wrote. */
class HandWrittenDesiredStateTest {
    private static final UserHaproxyConfig USERS_FILE = new UserHaproxyConfig(true, Map.of(), Map.of());
    private static final int UP = 2;
    private static final int DOWN = 0;

    private final Map<ServerRef, ServerState> servers = new LinkedHashMap<>();
    private final Set<ServerRef> backups = new HashSet<>();
    private String mode = "http";
    private String balance = "roundrobin";

    @Test
    void aDeadServerIsMarkedDownBesideAHealthyPeerAndABackup() throws IOException {
        twoServersAndABackup(UP);

        assertThat(leftToHaproxy(shop().maint("10.0.0.1", 80).ready("10.0.0.2", 80)))
                .isEmpty();
    }

    @Test
    void theLastActiveServersBeforeABackupAreHaproxysToTakeOut() throws IOException {
        twoServersAndABackup(UP);

        assertThat(leftToHaproxy(shop().maint("10.0.0.1", 80).maint("10.0.0.2", 80)))
                .containsExactly("one", "two");
    }

    @Test
    void aPeerThatHaproxyHoldsDownDoesNotStandBeforeTheBackup() throws IOException {
        twoServersAndABackup(DOWN);

        assertThat(leftToHaproxy(shop().maint("10.0.0.1", 80).ready("10.0.0.2", 80)))
                .containsExactly("one");
    }

    @Test
    void whoOptsInGetsAnEarlyMoveToTheBackup() throws IOException {
        twoServersAndABackup(UP);

        assertThat(leftToHaproxy(shop().optIn(BackendAction.MARK_DOWN)
                        .maint("10.0.0.1", 80)
                        .maint("10.0.0.2", 80)))
                .isEmpty();
    }

    @Test
    void noServerIsMarkedDownWhereClientsKeepTheirServer() throws IOException {
        twoServers(UP);
        balance = "source";
        Plans plans = shop().maint("10.0.0.1", 80).ready("10.0.0.2", 80);

        assertThat(leftToHaproxy(plans)).containsExactly("one");
        assertThat(desired(plans).actions().get(new ServiceName("shop")).allowed())
                .isEmpty();
    }

    @Test
    void aTcpBackendAllowsAMarkDownButNoEjection() throws IOException {
        twoServers(UP);
        mode = "tcp";

        assertThat(leftToHaproxy(shop().maint("10.0.0.1", 80).ready("10.0.0.2", 80)))
                .isEmpty();
        assertThat(leftToHaproxy(shop().ejected("10.0.0.1", 80).ready("10.0.0.2", 80)))
                .containsExactly("one");
    }

    @Test
    void aPrimaryKeepsTheWeightOfTheFile() throws IOException {
        twoServers(UP);

        assertThat(desired(shop().exclusive().ready("10.0.0.1", 80, 100).ready("10.0.0.2", 80, 0))
                        .pools()
                        .getFirst()
                        .servers())
                .extracting(DesiredState.Server::weight)
                .containsExactly(new Weight(5), Weight.ZERO);
    }

    @Test
    void aServerThatTheRegistryLacksStaysAndKeepsItsShare() throws IOException {
        twoServers(UP);
        ServerRef unlisted = server("10.0.0.3:80", "10.0.0.3", UP, Optional.empty());

        DesiredState.Pool pool = desired(shop().ready("10.0.0.1", 80).ready("10.0.0.2", 80))
                .pools()
                .getFirst();

        assertThat(pool.surplus()).isEmpty();
        assertThat(pool.unlisted()).containsExactly(Map.entry(unlisted, new Weight(5)));
    }

    @Test
    void aServerWithAHostNameInTheFileKeepsFollowingTheName() throws IOException {
        ServerRef named = server("one", "10.0.0.1", UP, Optional.of("one.example.org"));
        ServerRef numbered = server("two", "10.0.0.2", UP, Optional.empty());

        Map<ServerRef, DesiredState.Server> desired =
                desired(shop().ready("10.0.0.1", 80).ready("10.0.0.2", 80)).byRef();

        assertThat(desired.get(named).address()).isEmpty();
        assertThat(desired.get(numbered).address()).contains(InetAddress.ofLiteral("10.0.0.2"));
    }

    @Test
    void aCheckOfOneAddressOfANameSaysNothingOfASlotWithAnother() throws IOException {
        server("web1", "10.0.0.1", UP, Optional.of("web.example.org"));
        server("web2", "10.0.0.2", UP, Optional.of("web.example.org"));

        assertThat(leftToHaproxy(shop().ready("web.example.org", 80, "10.0.0.1")))
                .isEmpty();
        assertThat(leftToHaproxy(shop().ready("web.example.org", 80, "10.0.0.2")))
                .containsExactly("web1");
    }

    private static Plans shop() {
        return Plans.service("shop");
    }

    private void twoServers(int second) {
        server("one", "10.0.0.1", UP, Optional.empty());
        server("two", "10.0.0.2", second, Optional.empty());
    }

    private void twoServersAndABackup(int second) {
        twoServers(second);
        backups.add(server("sorry", "10.0.0.9", UP, Optional.empty()));
    }

    /** Adds a server with {@code check weight 5}. */
    private ServerRef server(String name, String address, int operational, Optional<String> fqdn) {
        ServerRef ref = new ServerRef("shop", name);
        servers.put(
                ref,
                ServerStates.plain(
                        ref, Optional.of(InetAddress.ofLiteral(address)), 80, operational, 0, 5, 5, fqdn, 6, 0, 0));
        return ref;
    }

    private List<String> leftToHaproxy(Plans plans) throws IOException {
        return desired(plans).pools().getFirst().servers().stream()
                .filter(server -> server.options().leftToHaproxy())
                .map(server -> server.ref().server())
                .toList();
    }

    private DesiredState desired(Plans plans) throws IOException {
        ActualState actual = reading();
        return DesiredState.of(
                plans.plan(),
                ServiceToHaproxyMatcher.bind(
                        plans.registry(), ServiceToHaproxyMatcher::literal, actual, ServiceToHaproxyMapping.NONE),
                actual,
                backups::contains,
                RuntimeOverrides.NONE,
                new HealthCheckTypeDetector(),
                USERS_FILE);
    }

    private ActualState reading() throws IOException {
        Map<ServerRef, ProxyStats> rows = new LinkedHashMap<>();
        for (ServerRef ref : servers.keySet()) {
            rows.put(ref, row("%s,%d,0,2,UP,5".formatted(ref.server(), backups.contains(ref) ? 1 : 0)));
        }
        return new ActualState(new WorkerInfo(1, "3.2", 1), servers, rows, Map.of("shop", row("BACKEND,0,0,1,UP,10")));
    }

    private ProxyStats row(String fields) throws IOException {
        return ProxyStats.parse("# pxname,svname,bck,stot,type,status,weight,mode,algo\nshop,%s,%s,%s\n"
                        .formatted(fields, mode, balance))
                .getFirst();
    }
}
