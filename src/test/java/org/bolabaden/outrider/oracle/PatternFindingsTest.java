package org.bolabaden.outrider.oracle;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.bolabaden.outrider.endtoend.rig.ClientRequest;
import org.bolabaden.outrider.endtoend.rig.Source;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * The excuses for patterns excuse no more than they say. The first node has the pattern, the second a named host, and
 * the third is asked.
 */
class PatternFindingsTest {
    private static final String HOST = "s00001-3.s00001p.example.org";

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
            # what                                | entry | named router's | one Traefik | second node | third node   | finding
            a shared pattern arrives              | true  |                | r11         | r11         | r11          |
            a shared pattern is missing           | true  |                | r11         | r11         | 404          | DIFFERENT
            a guarded host goes to its own node   | true  | password@file  | r11         | 401         | 401          |
            a guarded host goes to the pattern    | true  | password@file  | r11         | 401         | r11          | EASIER
            a disabled host goes to the pattern   | true  | missing@file   | r11         | 404         | r11          | EASIER
            a local-only host is unknown          | true  | s00001-here    | r31         | r31         | 404          |
            a local-only host is opened           | true  | s00001-here    | r31         | r31         | r31          | EASIER
            a local-only host goes to the pattern | true  | s00001-here    | r11         | r31         | r11          | EASIER
            a guard passes as at its own node     | true  | lan@file       | 401         | r31         | r31          |
            a guard passes unlike at its own node | true  | lan@file       | 401         | 403         | r31          | EASIER
            a pattern without entry stays at home | false |                | r11         | r31         | r31          |
            a pattern without entry is published  | false |                | r11         | r31         | r11          | EASIER
            """)
    void theThirdNodeIsJudged(
            String what, boolean entry, String middleware, String one, String second, String third, Finding.Kind kind) {
        Exchange exchange = new Exchange(
                setUp(entry, middleware == null ? "" : middleware),
                new Probe(Source.STRANGER, ClientRequest.of("https://" + HOST + "/")),
                "s00001-" + (one.equals("r31") ? one : "r11"),
                3,
                outcome(one),
                List.of(outcome(one), outcome(second), outcome(third)));

        assertThat(Finding.of(new Installation("3.6", Hop.PROXY, Set.of()), exchange)
                        .map(Finding::kind)
                        .orElse(null))
                .isEqualTo(kind);
    }

    @ParameterizedTest
    @CsvSource({"HEADERS,", "PROXY, HARM"})
    void thePatternsNodeMayShutAPassthroughNameOnlyWithoutTheProxyHop(Hop hop, Finding.Kind kind) {
        SetUp setUp = setUp(true, "");
        setUp.router("s00001-r31").withObject("/tls").put("options", "visitors@file");

        assertThat(judge(hop, setUp, 1, outcome("r11"), outcome("0"), outcome("r31"), outcome("0")))
                .isEqualTo(kind);
    }

    @ParameterizedTest
    @CsvSource({"fallback,", "s00001-r11, EASIER"})
    void aProtectedPatternWithTlsOptionsLeavesItsNamesOnlyToANodesOwnContainers(String container, Finding.Kind kind) {
        SetUp setUp = setUp(true, "");
        setUp.router("s00001-r11").withObject("/tls").put("options", "modern@file");
        Outcome served = new Outcome(200, Map.of("container", container));

        assertThat(judge(Hop.PROXY, setUp, 3, outcome("403"), outcome("403"), outcome("404"), served))
                .isEqualTo(kind);
    }

    @ParameterizedTest
    @CsvSource({"404,", "502, DIFFERENT", "503, DIFFERENT", "r31, DIFFERENT", "r99, DIFFERENT"})
    void anExcuseAllowsNeitherAGatewayErrorNorAWrongContainer(String third, Finding.Kind kind) {
        Outcome[] responses = {outcome("r11"), outcome("404"), outcome(third)};

        assertThat(judge(Hop.HEADERS, setUp(true, ""), 3, outcome("r11"), responses))
                .isEqualTo(kind);
        assertThat(judge(Hop.PROXY, setUp(false, ""), 3, outcome("r11"), responses))
                .isEqualTo(kind);
    }

    @ParameterizedTest
    @CsvSource({
        "LOGIN_AT_ENTRY_POINT, r31,",
        "LIST_AT_ENTRY_POINT, r31,",
        "LOGIN_AT_ENTRY_POINT, 503, DIFFERENT",
        "HEADERS_AT_ENTRY_POINT, r31, DIFFERENT"
    })
    void anAccessControlAtTheEntryPointKeepsANamedHostFromThePattern(Trait trait, String third, Finding.Kind kind) {
        Probe probe =
                new Probe(Source.CDN, ClientRequest.of("https://" + HOST + "/").loggedIn());
        List<Outcome> responses = List.of(outcome("r11"), outcome("r31"), outcome(third));
        Exchange exchange = new Exchange(setUp(true, ""), probe, "s00001-r11", 3, outcome("r11"), responses);

        assertThat(Finding.of(new Installation("3.6", Hop.PROXY, Set.of(trait)), exchange)
                        .map(Finding::kind))
                .isEqualTo(Optional.ofNullable(kind));
    }

    /** Judges that node for a request that the one Traefik gives to the pattern. */
    private static Finding.Kind judge(Hop hop, SetUp setUp, int node, Outcome expected, Outcome... responses) {
        Probe probe = new Probe(Source.STRANGER, ClientRequest.of("https://" + HOST + "/"));
        Exchange exchange = new Exchange(setUp, probe, "s00001-r11", node, expected, List.of(responses));
        return Finding.of(new Installation("3.6", hop, Set.of()), exchange)
                .map(Finding::kind)
                .orElse(null);
    }

    private static SetUp setUp(boolean entry, String middleware) {
        return new SetUp("s00001", Yaml.read("""
                        s00001-c1: {nodes: [1], below: s00001p.example.org, routers: {s00001-r11: {rule: 'Host(`*.s00001p.example.org`)'}}}
                        s00001-c3: {nodes: [2], routers: {s00001-r31: {rule: 'Host(`%s`)', middlewares: [%s]}}}
                        s00001-listed: {entries: [%s]}
                        """, HOST, middleware, entry ? "'*.s00001p.example.org'" : ""), List.of());
    }

    /** A status, or the router whose container has served. */
    private static Outcome outcome(String text) {
        return text.startsWith("r")
                ? new Outcome(200, Map.of("container", "s00001-" + text))
                : new Outcome(Integer.parseInt(text), Map.of());
    }
}
