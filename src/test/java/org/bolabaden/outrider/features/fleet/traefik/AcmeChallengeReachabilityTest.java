package org.bolabaden.outrider.features.fleet.traefik;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.bolabaden.outrider.core.config.settings.NodeSettings;
import org.bolabaden.outrider.features.fleet.traefik.model.ApiConfigParser;
import org.bolabaden.outrider.features.fleet.traefik.model.FileConfigParser;
import org.bolabaden.outrider.features.fleet.traefik.model.TraefikConfig;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AcmeChallengeReachabilityTest {
    private static final String REDIRECT =
            "http: {redirections: {entryPoint: {to: websecure, priority: 9223372036854775806}}}";
    private static final String LIST = "http: {middlewares: [office@file]}";

    private static JsonNode json(String yaml) {
        return FileConfigParser.yaml(yaml).node();
    }

    private static AcmeChallengeReachability path(String web, String secure, String file, String... internalRouters) {
        TraefikConfig api = ApiConfigParser.read(
                List.of(
                        json("{name: web, address: ':80', " + web + "}"),
                        json("{name: websecure, address: ':443', " + secure + "}")),
                new ApiConfigParser.Lists(
                        Stream.of(internalRouters)
                                .map(AcmeChallengeReachabilityTest::json)
                                .toList(),
                        List.of(),
                        List.of()),
                ApiConfigParser.Lists.EMPTY,
                Optional.of(false));
        return new AcmeChallengeReachability(
                NodeSettings.Traefik.DEFAULT, api.with(FileConfigParser.read("user.yaml", file)), false);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            http: {middlewares: [office@file]}   | http: {}
            http: {tls: {options: modern@file}}  | http: {}
            http: {}                             | tls: {options: {default: {sniStrict: true}}}
            http: {}                             | http: {routers: {a: {rule: 'Host(`a.test`)', service: a, tls: {options: clients}}}}
            http: {}                             | tcp: {routers: {a: {rule: 'HostSNI(`a.test`)', entryPoints: [web, websecure], service: a, tls: {}}}}
            """)
    void outriderTakesTheConnectionsWhereTheAuthorityWouldBeStoppedAfterTheRedirection(String secure, String file) {
        assertThat(path(REDIRECT, secure, file).takenEntryPoint()).contains("web");
    }

    @Test
    void itTakesNoneWhereAnHttpRouterIsEnough() {
        assertThat(List.of(
                        path(REDIRECT, "http: {}", "http: {}"),
                        path(REDIRECT + ", allowACMEByPass: true", LIST, "http: {}"),
                        path("http: {redirections: {entryPoint: {to: websecure, priority: 1}}}", LIST, "http: {}")))
                .allMatch(path ->
                        path.takenEntryPoint().isEmpty() && path.obstacle().isEmpty());
    }

    @Test
    void aResolverKeepsItsChallengesAndIsNamed() {
        AcmeChallengeReachability path = path(
                REDIRECT, LIST, "http: {}", "{name: acme-http@internal, rule: 'PathPrefix(`/`)', entryPoints: [web]}");

        assertThat(path.takenEntryPoint()).isEmpty();
        assertThat(path.obstacle()).get().asString().contains("resolver", "allowACMEByPass");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            {ipAllowList: {sourceRange: [10.0.0.0/8]}} | CERTAIN
            {chain: {middlewares: [zip, login]}}       | CERTAIN
            {plugin: {geoblock: {countries: [NO]}}}    | POSSIBLE
            {redirectScheme: {scheme: https}}          | POSSIBLE
            {chain: {middlewares: [zip]}}              | NONE
            """)
    void theMiddlewaresOfAnEntryPointThatServesPlainHttpAreJudgedByTheirKind(
            String office, AcmeChallengeReachability.Barrier barrier) {
        AcmeChallengeReachability path = path(
                LIST,
                "http: {}",
                "http: {middlewares: {zip: {compress: {}}, login: {basicAuth: {users: [a]}}, office: " + office + "}}");

        assertThat(path.barrier()).isEqualTo(barrier);
        assertThat(path.takenEntryPoint()).isEmpty();
        assertThat(path.obstacle()).isEmpty();
    }

    @Test
    void aListIsNamedWhereATcpRouterNeedsTheEntryPoint() {
        AcmeChallengeReachability path =
                path(LIST, "http: {}", "tcp: {routers: {a: {rule: 'HostSNI(`*`)', entryPoints: [web], service: a}}}");

        assertThat(path.barrier()).isEqualTo(AcmeChallengeReachability.Barrier.NONE);
        assertThat(path.obstacle()).get().asString().contains("office@file at the entry point web");
    }
}
