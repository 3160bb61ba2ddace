package org.bolabaden.outrider.core.haproxy.desired;

import static org.assertj.core.api.Assertions.assertThat;
import static org.bolabaden.outrider.core.config.BackendAction.EJECT;
import static org.bolabaden.outrider.core.config.BackendAction.MARK_DOWN;
import static org.bolabaden.outrider.core.config.BackendAction.WEIGHTS;

import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.assertj.core.api.SoftAssertions;
import org.bolabaden.outrider.core.config.ActionChoices;
import org.bolabaden.outrider.core.config.BackendAction;
import org.bolabaden.outrider.core.haproxy.EachHaproxy;
import org.bolabaden.outrider.core.haproxy.HaproxyProcess;
import org.bolabaden.outrider.core.haproxy.HaproxyVersion;
import org.bolabaden.outrider.core.haproxy.cfg.BackendSettings;
import org.bolabaden.outrider.core.haproxy.socket.ActualState;
import org.bolabaden.outrider.core.haproxy.socket.ServerRef;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Each backend is loaded by a real HAProxy, so the policy gets what the socket really shows. */
@Tag("slow")
class ActionPolicyTest {
    private static final List<BackendAction> ALL = List.of(MARK_DOWN, WEIGHTS, EJECT);
    private static final List<BackendAction> NONE = List.of();
    private static final ActionChoices OPTED_IN =
            new ActionChoices(Map.of(MARK_DOWN, true, WEIGHTS, true, EJECT, true));
    private static final String TWO = "\nserver one 127.0.0.1:1 check\nserver two 127.0.0.1:2 check";
    private static final String BACKUP = "\nserver spare 127.0.0.1:3 check backup";
    private static final String SRV =
            "server-template web 2 _web._tcp.example.org resolvers names init-addr none check";

    /** A backend, what it allows, the words that name its limit, and whether the socket alone shows that limit. */
    private record Case(String name, String lines, List<BackendAction> allowed, String limit, boolean onSocket) {}

    private static final List<Case> CASES = List.of(
            new Case("plain", "balance roundrobin" + TWO, ALL, "", true),
            new Case("random", "balance random" + TWO, ALL, "", true),
            new Case("unchecked", "balance leastconn\nserver one 127.0.0.1:1\nserver two 127.0.0.1:2", ALL, "", true),
            new Case(
                    "throttled",
                    "stick-table type ip size 1k store conn_cur\nhttp-request track-sc0 src" + TWO,
                    ALL,
                    "",
                    true),
            new Case("apologetic", TWO + BACKUP, ALL, "", true),
            new Case("unused-cookies", "default-server cookie a" + TWO, ALL, "", true),
            new Case("lone", "server one 127.0.0.1:1 check", NONE, "only one server", true),
            new Case("cookie", "cookie S insert\ndefault-server cookie a" + TWO, NONE, "'cookie'", true),
            new Case("table", "stick-table type ip size 1k\nstick on src" + TWO, NONE, "'stick on'", false),
            new Case("borrowed", "stick match src table table" + TWO, NONE, "'stick match'", false),
            new Case("source", "balance source" + TWO, NONE, "'balance source'", true),
            new Case("uri", "balance uri\nhash-type consistent" + TWO, NONE, "'balance uri'", true),
            new Case("header", "balance hdr(host)" + TWO, NONE, "'balance hdr'", true),
            new Case("first", "balance first" + TWO, NONE, "'balance first'", true),
            new Case("chosen", "use-server one if { path /a }" + TWO, NONE, "'use-server'", false),
            new Case("loyal", "option prefer-last-server" + TWO, NONE, "'option prefer-last-server'", false),
            new Case("static", "balance static-rr" + TWO, List.of(MARK_DOWN), "'balance static-rr'", true),
            new Case("tcp", "mode tcp" + TWO, List.of(MARK_DOWN), "'mode tcp'", true),
            new Case("database", "mode tcp" + TWO + BACKUP, NONE, "'backup' spare", true),
            new Case("passive", "server one 127.0.0.1:1 check" + BACKUP, List.of(WEIGHTS), "'backup' spare", true),
            new Case(
                    "cutting",
                    "default-server on-marked-down shutdown-sessions" + TWO,
                    List.of(WEIGHTS),
                    "'on-marked-down'",
                    false),
            new Case("bound", "source 127.0.0.9" + TWO, List.of(WEIGHTS), "'source'", false),
            new Case("counted", "http-request deny if { nbsrv lt 2 }" + TWO, List.of(WEIGHTS), "'nbsrv'", false),
            new Case("tracked", TWO, List.of(WEIGHTS), "tracking tracks", true),
            new Case(
                    "tracking",
                    "server one 127.0.0.1:1 track tracked/one\nserver two 127.0.0.1:2 track tracked/two",
                    List.of(WEIGHTS),
                    "'track'",
                    true),
            new Case(
                    "agent",
                    "default-server agent-check agent-port 3" + TWO,
                    List.of(MARK_DOWN),
                    "'agent-check'",
                    true),
            new Case("srv", SRV, List.of(MARK_DOWN), "SRV records", true),
            new Case("srv-ignored", SRV + " resolve-opts ignore-weight", ALL, "", false));

    private static HaproxyProcess start(HaproxyVersion version) {
        HaproxyProcess.Builder file = HaproxyProcess.of(version)
                .section("resolvers names", List.of("nameserver one 127.0.0.1:1"))
                .section(
                        "defaults",
                        List.of("mode http", "timeout connect 1s", "timeout client 1s", "timeout server 1s"));
        CASES.forEach(one -> file.backend(one.name, one.lines));
        return file.start();
    }

    private static ActionPolicy withFile(HaproxyProcess haproxy, RuntimeOverrides overrides) throws IOException {
        return new ActionPolicy(
                haproxy.read(), BackendSettings.byBackend(Files.readString(haproxy.file()), false), overrides);
    }

    private static void assertEach(Stream<Case> cases, ActionPolicy policy) {
        SoftAssertions.assertSoftly(softly -> cases.forEach(one -> {
            AllowedActions actions = policy.of(one.name, ActionChoices.NONE);
            softly.assertThat(actions.allowed()).as(one.name).isEqualTo(one.allowed);
            softly.assertThat(actions.summary()).as(one.name).contains(one.limit);
        }));
    }

    @EachHaproxy
    void aBackendAllowsWhatItsFileAndItsSocketShowToBeSafe(HaproxyVersion version) throws IOException {
        try (HaproxyProcess haproxy = start(version)) {
            ActualState actual = haproxy.read();
            RuntimeOverrides tables = new RuntimeOverrides(Set.of(), Map.of(), true);

            assertEach(CASES.stream(), withFile(haproxy, tables));
            assertEach(
                    CASES.stream().filter(Case::onSocket), new ActionPolicy(actual, Map.of(), RuntimeOverrides.NONE));
            assertThat(CASES)
                    .allSatisfy(one -> assertThat(new ActionPolicy(actual, Map.of(), tables)
                                    .of(one.name, ActionChoices.NONE)
                                    .allowed())
                            .as("without the file, any stick table may be any backend's")
                            .isEmpty());
        }
    }

    @Test
    void theUserOptsInToWhatIsPossibleAndOutOfAnything() throws IOException {
        try (HaproxyProcess haproxy = start(HaproxyVersion.V3_2)) {
            ActionPolicy policy = withFile(haproxy, RuntimeOverrides.NONE);

            assertThat(policy.of("cookie", OPTED_IN).allowed()).isEqualTo(ALL);
            assertThat(policy.of("source", OPTED_IN).allowed()).containsExactly(MARK_DOWN, EJECT);
            assertThat(policy.of("database", OPTED_IN).summary())
                    .isEqualTo(
                            "early mark-down (opted in); no weights or ejection, because 'mode tcp' has no responses to judge");
            assertThat(policy.of("plain", new ActionChoices(Map.of(EJECT, false)))
                            .summary())
                    .isEqualTo("early mark-down, weights; no ejection, because 'actions' in services.yaml says so");
        }
    }

    @Test
    void anOperatorsCommandOutranksAnOptIn() throws IOException {
        try (HaproxyProcess haproxy = start(HaproxyVersion.V3_2)) {
            haproxy.byHand("disable health plain/two");
            haproxy.byHand("set weight random/two 7");
            ActionPolicy policy =
                    withFile(haproxy, new RuntimeOverrides(Set.of(new ServerRef("random", "two")), Map.of(), false));

            assertThat(policy.of("plain", OPTED_IN).summary())
                    .isEqualTo("only watched, because the health check of plain/two is disabled");
            assertThat(policy.of("random", OPTED_IN).reasonAgainst(WEIGHTS))
                    .contains("the weight of random/two was set on the socket");
        }
    }

    @Test
    void anUnknownKeywordLimitsItsBackendToWatching() throws IOException {
        try (HaproxyProcess haproxy = start(HaproxyVersion.V3_2)) {
            String later =
                    Files.readString(haproxy.file()).replace("backend plain\n", "backend plain\n  teleport on\n");
            ActionPolicy policy =
                    new ActionPolicy(haproxy.read(), BackendSettings.byBackend(later, false), RuntimeOverrides.NONE);

            assertThat(policy.of("plain", ActionChoices.NONE).summary())
                    .isEqualTo("only watched, because Outrider does not know 'teleport'");
            assertThat(policy.of("random", ActionChoices.NONE).allowed()).isEqualTo(ALL);
        }
    }
}
