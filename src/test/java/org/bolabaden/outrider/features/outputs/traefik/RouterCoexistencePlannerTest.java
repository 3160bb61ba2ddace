package org.bolabaden.outrider.features.outputs.traefik;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.bolabaden.outrider.core.config.settings.NodeSettings;
import org.bolabaden.outrider.core.config.values.ServiceName;
import org.bolabaden.outrider.features.fleet.traefik.model.Configs;
import org.bolabaden.outrider.features.fleet.traefik.model.Middleware;
import org.bolabaden.outrider.features.outputs.render.model.RouterCoexistenceRules.OfService;
import org.bolabaden.outrider.features.outputs.traefik.Renderings.ServiceBuilder;
import org.bolabaden.outrider.features.outputs.traefik.RouterCoexistencePlanner.Decision;
import org.bolabaden.outrider.features.outputs.traefik.RouterCoexistencePlanner.Note;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** No login that Traefik asks for already is gone round by a router of ours. */
class RouterCoexistencePlannerTest {
    private static final String HOST = "app.example.org";
    private static final Map<String, Middleware> KINDS =
            Configs.api("", "", "", """
            - {name: auth@docker, basicAuth: {}}
            - {name: auth@file, forwardAuth: {}}
            - {name: all@file, chain: {middlewares: [zip@file, auth@file]}}
            - {name: zip@file, compress: {}}
            - {name: https@docker, redirectScheme: {}}
            """).http().middlewares();

    private static final OfService BELOW_A_NEW_LABEL =
            new OfService(true, true, true, "Host(`app.example.org`)".length() - 1, List.of(), List.of());

    private static UserDefinedRouter router(String rule, String... middlewares) {
        return UserDefinedRouter.of("theirs@docker", rule, List.of(middlewares), false, 0);
    }

    private static Decision decide(
            ServiceBuilder service, List<UserDefinedRouter> before, UserDefinedRouter... others) {
        return RouterCoexistencePlanner.decide(
                List.of(service.build()),
                NodeSettings.Traefik.DEFAULT,
                new UserTraefikConfiguration(
                        Optional.empty(),
                        Optional.empty(),
                        List.of(others),
                        KINDS,
                        true,
                        EntryPointDefaults.UNKNOWN,
                        Set.of()),
                before);
    }

    private static Decision decide(UserDefinedRouter... others) {
        return decide(app(), List.of(), others);
    }

    private static ServiceBuilder app() {
        return Renderings.service(HOST).local(80);
    }

    private static OfService routers(Decision decision) {
        return decision.routers().services().get(new ServiceName(HOST));
    }

    @Test
    void aServiceThatNobodyElseRoutesHasAllItsRouters() {
        Decision decision = decide(router("Host(`other.example.org`)", "auth@docker"));

        assertThat(routers(decision)).isEqualTo(BELOW_A_NEW_LABEL);
        assertThat(decision.notes()).isEmpty();
        assertThat(decision.routers().catchAll()).isTrue();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "Host(`app.example.org`)",
                "Host(`x.example.org`) || Host(`app.example.org`)",
                "Host(`www.app.example.org`)",
                "HostRegexp(`^[a-z]+\\.example\\.org$`)",
                "HostRegexp(`{name:[a-z]+}.example.org`)",
                "PathPrefix(`/`)",
            })
    void whereALoginIsAskedForEverythingWeHaveNoRouterAndSayWhatToWrite(String rule) {
        for (String login : List.of("auth@docker", "all@file", "unheard-of@docker")) {
            Decision decision = decide(router(rule, login));

            assertThat(routers(decision).open()).isFalse();
            assertThat(routers(decision).direct()).isFalse();
            assertThat(decision.notes())
                    .singleElement()
                    .satisfies(note -> assertThat(note.text())
                            .startsWith("is reserved for your router 'theirs@docker'")
                            .contains("middlewares: [" + login + "]"));
        }
    }

    @Test
    void aRouterThatComesLastKeepsItsHostWhereThisNodeMayUseNoBackend() {
        String rule = "Host(`app.example.org`)";
        UserDefinedRouter last = UserDefinedRouter.of("theirs@docker", rule, List.of(), false, 1);

        assertThat(routers(decide(Renderings.service(HOST), List.of(), last)).except())
                .containsExactly(rule);
        assertThat(routers(decide(last)).except()).isEmpty();
    }

    @Test
    void aLoginAtAnAliasProtectsTheWholeService() {
        Decision decision =
                decide(app().aliases("admin.example.org"), List.of(), router("Host(`admin.example.org`)", "auth@file"));

        assertThat(routers(decision).open()).isFalse();
    }

    @Test
    void anAliasIsNoWayRoundALoginForSomePaths() {
        UserDefinedRouter admin = router("Host(`app.example.org`) && PathPrefix(`/admin`)", "auth@file");

        assertThat(routers(decide(app().aliases("old.example.org"), List.of(), admin))
                        .rule(List.of(HOST)))
                .contains("!(Host(`old.example.org`) && PathPrefix(`/admin`))");
        assertThat(routers(decide(app().aliases("*.old.example.org"), List.of(), admin))
                        .open())
                .isFalse();
    }

    @Test
    void aLoginStaysWhenItsRouterGoesWithItsContainer() {
        List<UserDefinedRouter> before =
                decide(router("Host(`app.example.org`)", "auth@docker")).remembered();

        assertThat(routers(decide(app(), before)).open()).isFalse();
        assertThat(routers(decide(app().middlewares(), before)).open()).isTrue();
    }

    @Test
    void aLoginForSomePathsLeavesUsTheOthers() {
        Decision decision = decide(router("Host(`app.example.org`) && PathPrefix(`/admin`)", "auth@file"));

        assertThat(routers(decision).open()).isTrue();
        assertThat(routers(decision).direct()).isFalse();
        assertThat(routers(decision).rule(List.of(HOST)))
                .isEqualTo("(Host(`app.example.org`)) && !(Host(`app.example.org`) && PathPrefix(`/admin`))");
    }

    @Test
    void aRuleThatLetsInSomeAddressesAloneIsNotGoneRound() {
        assertThat(routers(decide(router("Host(`app.example.org`) && ClientIP(`10.0.0.0/8`)")))
                        .open())
                .isFalse();
    }

    @Test
    void aRouterWithoutALoginComesFirstAndWeTakeWhatItLeaves() {
        Decision decision =
                decide(app().aliases("www.example.org"), List.of(), router("Host(`app.example.org`)", "zip@file"));

        assertThat(routers(decision).open()).isTrue();
        assertThat(routers(decision).direct()).isTrue();
        assertThat(routers(decision).priority()).isEqualTo("Host(`app.example.org`)".length() - 1);
        assertThat(decision.notes()).extracting(Note::held).containsExactly(false);
    }

    @Test
    void aRouterForAllHostsOfADomainComesFirstToo() {
        Decision decision = decide(UserDefinedRouter.of(
                "tenants@file", "HostRegexp(`^[a-z]+\\.example\\.org$`)", List.of("zip@file"), false, 20));

        assertThat(routers(decision).open()).isTrue();
        assertThat(routers(decision).priority()).isEqualTo(19);
    }

    @Test
    void aPageForHostsThatNobodyServesLeavesUsOursButNotTheLastWord() {
        Decision decision =
                decide(UserDefinedRouter.of("errors@docker", "HostRegexp(`.+`)", List.of("zip@file"), false, 1));

        assertThat(routers(decision)).isEqualTo(BELOW_A_NEW_LABEL);
        assertThat(decision.routers().catchAll()).isFalse();
    }

    @ParameterizedTest
    @CsvSource(delimiter = ';', textBlock = """
            Host(`example.org`) || HostRegexp(`^(.+)$`);    0
            HostRegexp(`.*`);                               5
            HostRegexp(`{any:.+}`);                         2
            PathPrefix(`/`);                                -1
            PathRegexp(`.*`);                               0
            ClientIP(`0.0.0.0/0`);                          1
            !Host(`app.example.org`);                       10
            HostRegexp(`^.+[.]example[.]org$`);             1
            Host(`*.example.org`);                          1
            """)
    void outriderWritesNoCatchAllBesideTheUsersHoweverThatIsWritten(String rule, int priority) {
        Decision decision = decide(UserDefinedRouter.of("rest@file", rule, List.of(), false, priority));

        assertThat(decision.routers().catchAll()).isFalse();
    }

    @ParameterizedTest
    @CsvSource(delimiter = ';', textBlock = """
            PathPrefix(`/.well-known`);                     1
            HostRegexp(`.+`) && Path(`/`);                  1
            HostRegexp(`^.+[.]tenants[.]example[.]org$`);   0
            Host(`other.example.org`);                      1
            """)
    void aRouterForSomeRequestsIsNoCatchAll(String rule, int priority) {
        Decision decision = decide(UserDefinedRouter.of("some@file", rule, List.of(), false, priority));

        assertThat(decision.routers().catchAll()).isTrue();
    }

    @Test
    void aServiceThatNamesItsLoginHasAllItsRoutersBehindIt() {
        Decision decision =
                decide(app().middlewares("auth@file"), List.of(), router("Host(`app.example.org`)", "auth@docker"));

        assertThat(routers(decision).open()).isTrue();
        assertThat(routers(decision).direct()).isTrue();
        assertThat(routers(decision).cached()).as("for everybody").isFalse();
        assertThat(routers(decision).middlewares()).containsExactly("auth@file");
    }

    @Test
    void aMiddlewareThatIsNoLoginOpensNothing() {
        assertThat(routers(decide(
                                app().middlewares("zip@file"),
                                List.of(),
                                router("Host(`app.example.org`)", "auth@docker")))
                        .open())
                .isFalse();
    }

    @Test
    void aMiddlewareThatDoesNotExistIsTold() {
        assertThat(decide(app().middlewares("auht@file"), List.of()).notes())
                .singleElement()
                .satisfies(note -> assertThat(note.text()).contains("'auht@file', which Traefik does not have"));
    }

    @Test
    void clientCertificatesAreNotLostToASecondRouter() {
        UserDefinedRouter mutual = UserDefinedRouter.of("theirs@file", "Host(`app.example.org`)", List.of(), true, 0);

        assertThat(routers(decide(app().middlewares("auth@file"), List.of(), mutual))
                        .open())
                .isFalse();
    }
}
