package org.bolabaden.outrider.features.fleet.traefik.model;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ApiConfigParserTest {
    private static Map<String, Router> routers(String listed) {
        return Configs.api("", listed, "", "").http().routers();
    }

    @Test
    void anEntryPointTellsItsAddressAndDefaults() {
        Map<String, EntryPoint> entryPoints = Configs.api("""
                - name: secure
                  address: "[::1]:443"
                  asDefault: true
                  transport: {respondingTimeouts: {readTimeout: 1m30s}}
                  proxyProtocol: {insecure: true}
                  forwardedHeaders: {trustedIPs: [10.0.0.0/8], notAppendXForwardedFor: true}
                  http: {middlewares: [ban@file], tls: {}, encodedCharacters: {allowEncodedSlash: true}, tomorrow: 1}
                - {name: web, address: ":80/udp", transport: {respondingTimeouts: {readTimeout: 0s}}, http: {redirections: {entryPoint: {to: secure}}}}
                """, "", "", "").entryPoints();
        Function<EntryPoint, String> all = one -> List.of(
                        one.host(),
                        one.port(),
                        one.udp(),
                        one.asDefault(),
                        one.middlewares(),
                        one.tlsOptions().orElse("-"),
                        one.redirect().orElse("-"),
                        one.forwardedHeaders().trustedIps(),
                        one.notAppendXForwardedFor(),
                        one.proxyProtocol().insecure(),
                        one.encodedCharacters().keys(),
                        one.readTimeout().map(Duration::toSeconds).orElse(-1L),
                        one.unknownKeys())
                .toString();

        assertThat(entryPoints.values())
                .map(all)
                .containsExactly(
                        "[::1, 443, false, true, [ban@file], default, -, [10.0.0.0/8], true, true, [allowEncodedSlash], 90, [http.tomorrow]]",
                        "[, 80, true, false, [], -, secure, [], false, false, [], -1, []]");
    }

    @Test
    void theHeaderKeysOfTheBundlesTraefikAreKnown() {
        String listed = """
                - {name: web, address: ":80", http: {aliasHeadersStrategy: delete, underscoreHeadersStrategy: keep, maxHeaderValueCount: 500}}
                """;

        assertThat(Configs.api(listed, "", "", "").entryPoints().get("web").unknownKeys())
                .isEmpty();
    }

    @Test
    void aRouterThatTraefikSplitKeepsItsShortName() {
        assertThat(routers("""
                - {name: a@docker, entryPoints: [web], rule: A}
                - {name: secure-a@docker, entryPoints: [secure], rule: A}
                - {name: secure-b@docker, entryPoints: [secure], rule: B}
                - {name: secure-c@docker, entryPoints: [secure], rule: C, service: one}
                - {name: web-b@docker, entryPoints: [web], rule: B}
                - {name: web-c@docker, entryPoints: [web], rule: C, service: other}
                """).values())
                .extracting(Router::shortName)
                .containsExactly("a@docker", "a@docker", "b@docker", "secure-c@docker", "b@docker", "web-c@docker");
    }

    @ParameterizedTest
    @CsvSource(delimiter = ';', quoteCharacter = '~', textBlock = """
            name: ":api@file"                                                     ; true
            name: "websecure-:hop:birch@file", entryPoints: [websecure]           ; true
            name: "websecure-a.org:again@file", middlewares: [":hop2@file"]       ; true
            name: "a.org@file", middlewares: [ban@file, ":retry@file"]            ; true
            name: "websecure-a.org:closed@file", service: noop@internal           ; true
            name: "app:8080@file", service: app, middlewares: [login]             ; false
            name: "app@file", service: noop@internal                              ; false
            name: ":api@docker"                                                   ; false
            """)
    void ourOwnRoutersAreRecognised(String keys, boolean own) {
        assertThat(routers("[{" + keys + "}]").values())
                .extracting(Router::isOwn)
                .containsExactly(own);
    }

    @Test
    void aRouterTellsWhatTraefikMakesOfIt() {
        Map<String, Router> routers = routers("""
                - {name: old@docker, rule: "Path(`/{a}`)", ruleSyntax: v2, tls: {options: strict}, priority: 9223372036854775806}
                - {name: new@docker, rule: "Path(`/{a}`)", tls: {options: default}}
                - {name: bad@docker, rule: "Path(", status: disabled}
                """);

        assertThat(routers.values())
                .map(one -> List.of(
                                one.rule().map(Rule::text).orElse("-"),
                                one.ruleFault().isPresent(),
                                one.priority(),
                                one.tlsOptions().orElse("-"),
                                one.hasOwnTlsOptions(),
                                one.enabled())
                        .toString())
                .containsExactly(
                        "[-, true, 5, -, false, false]",
                        "[Path(`/{a}`), false, 12, default, false, true]",
                        "[PathRegexp(`^/[^/]+$`), false, 1073741823, strict@docker, true, true]");
    }

    @Test
    void unknownKeysAreListedAndStatusFieldsAreNot() {
        TraefikConfig.Routing http = Configs.api(
                        "",
                        "[{name: r@file, status: enabled, using: [web], priorityStr: '1', PARENTREFS: [p], tls: {later: 1}}]",
                        "[{name: s@file, usedBy: [r], serverStatus: {a: UP}, loadBalancer: {servers: [{url: u, name: n}], healthCheck: {headers: {a: b}}}}]",
                        "[{name: a@file, type: tomorrow, tomorrow: {}}, {name: b@file, plugin: {bans: {any: 1}}}, {name: c@file, retry: {attempts: {a: 1}}}]")
                .http();

        assertThat(Stream.of(http.routers(), http.services(), http.middlewares())
                        .flatMap(all -> all.values().stream())
                        .flatMap(one -> one.unknownKeys().stream()))
                .containsExactly("tls.later", "loadBalancer.servers.name", "tomorrow", "retry.attempts.a");
    }

    @Test
    void aListWithoutTheServiceOfAWorkingRouterIsNotWhole() {
        String routers =
                "[{name: a@docker, service: a}, {name: parent@file}, {name: b@file, service: b, status: disabled}]";

        assertThat(Configs.api("", routers, "", "").isWhole()).isFalse();
        assertThat(Configs.api("", routers, "[{name: a@docker}]", "").isWhole()).isTrue();
    }

    @Test
    void onlyARouterThatHasNotChangedIsTakenFromTheLastReading() {
        String routers = "[{name: a@docker, rule: 'Host(`a`)'}, {name: b@docker, rule: 'Host(`%s`)'}]";
        TraefikConfig before = Configs.api("[]", routers.formatted("b"), "[]", "[]");

        TraefikConfig after = ApiConfigParser.read(
                List.of(),
                Configs.lists(routers.formatted("c"), "[]", "[]"),
                ApiConfigParser.Lists.EMPTY,
                Optional.empty(),
                before);

        assertThat(after).isEqualTo(Configs.api("[]", routers.formatted("c"), "[]", "[]"));
        assertThat(after.http().routers().get("a@docker"))
                .isSameAs(before.http().routers().get("a@docker"));
    }
}
