package org.bolabaden.outrider.features.outputs.traefik;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import org.bolabaden.outrider.core.config.settings.NodeSettings;
import org.bolabaden.outrider.core.config.values.ServiceName;
import org.bolabaden.outrider.features.fleet.traefik.TraefikSnapshot;
import org.bolabaden.outrider.features.fleet.traefik.model.Configs;
import org.bolabaden.outrider.features.fleet.traefik.model.FileConfigParser;
import org.bolabaden.outrider.features.fleet.traefik.model.TraefikConfig;
import org.bolabaden.outrider.features.outputs.render.model.RouterCoexistenceRules.OfService;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The planner respects a login wherever Traefik's configuration has it. */
class NestedRouterFlattenerTest {
    private static final String HOST = "app.example.org";
    private static final String ENTRY_POINTS = "[{name: web}, {name: intern, http: {middlewares: [login@file]}}]";
    private static final String SERVICES = """
            - {name: open@file, loadBalancer: {}}
            - {name: closed@file, loadBalancer: {}, middlewares: [login]}
            - {name: both@file, weighted: {services: [{name: open}, {name: closed}]}}
            """;
    private static final String MIDDLEWARES =
            "[{name: login@file, basicAuth: {}}, {name: strip@file, stripPrefix: {}}]";

    private static RouterCoexistencePlanner.Decision decide(TraefikSnapshot snapshot) {
        return RouterCoexistencePlanner.decide(
                List.of(Renderings.service(HOST).local(80).build()),
                NodeSettings.Traefik.DEFAULT,
                UserTraefikConfiguration.of(snapshot, NodeSettings.Traefik.DEFAULT),
                List.of());
    }

    private static OfService ours(String entryPoints, String routers) {
        TraefikConfig api =
                Configs.api(entryPoints, routers.replace("APP", "'Host(`" + HOST + "`)'"), SERVICES, MIDDLEWARES);
        return ours(decide(new TraefikSnapshot(TraefikConfig.EMPTY, Optional.of(api), Optional.empty())));
    }

    private static OfService ours(RouterCoexistencePlanner.Decision decision) {
        return decision.routers().services().get(new ServiceName(HOST));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "[{name: a@file, rule: 'Host(`*.example.org`)', service: open, middlewares: [login]}]",
                "[{name: a@file, rule: APP, service: closed}]",
                "[{name: a@file, rule: APP, service: both}]",
                "[{name: a@file, rule: APP, middlewares: [login]}, {name: b@file, parentRefs: [a], rule: 'Path(`/x`)', service: open}]",
                "[{name: a@file, rule: 'PathPrefix(`/`)'}, {name: b@file, parentRefs: [a], rule: APP, service: closed}]",
                "[{name: a@file, rule: APP, middlewares: [strip]}, {name: b@file, parentRefs: [a], rule: 'Path(`/x`)', service: closed}]",
                "[{name: b@file, parentRefs: [unseen@docker], rule: APP, service: closed}]",
                "[{name: a@file, rule: APP, service: open, entryPoints: [intern], middlewares: [login]}]"
            })
    void aLoginForTheWholeHostLeavesUsNoRouter(String routers) {
        assertThat(ours(ENTRY_POINTS, routers).open()).isFalse();
    }

    @Test
    void aLoginInAChildRouterLeavesUsTheOtherPaths() {
        OfService ours = ours(ENTRY_POINTS, """
                - {name: a@file, rule: APP}
                - {name: b@file, parentRefs: [a], rule: 'PathPrefix(`/admin`)', service: open, middlewares: [login]}
                - {name: c@file, parentRefs: [a], rule: 'PathPrefix(`/`)', service: open}
                """);

        assertThat(ours.open()).isTrue();
        assertThat(ours.direct()).isFalse();
        assertThat(ours.except()).containsExactly("(Host(`app.example.org`)) && (PathPrefix(`/admin`))");
    }

    @Test
    void anEntryPointsLoginHoldsNoRouterThatCannotBypassIt() {
        String atIntern =
                "- {name: intern-a@file, rule: APP, service: open, entryPoints: [intern], middlewares: [login]}\n";

        assertThat(ours(ENTRY_POINTS, atIntern + "- {name: a@file, rule: APP, service: open, entryPoints: [web]}")
                        .open())
                .isTrue();
        assertThat(ours(ENTRY_POINTS.replace("name: intern", "name: intern, asDefault: true"), atIntern)
                        .open())
                .isTrue();
        assertThat(ours(
                                ENTRY_POINTS.replace(
                                        "name: web", "name: web, http: {redirections: {entryPoint: {to: intern}}}"),
                                atIntern)
                        .open())
                .isTrue();
    }

    @Test
    void aFileThatCannotBeOpenedProtectsEveryHostUntilTheApiAnswers() {
        TraefikConfig files = FileConfigParser.unopened("secret.yaml");

        RouterCoexistencePlanner.Decision blind =
                decide(new TraefikSnapshot(files, Optional.empty(), Optional.empty()));

        assertThat(ours(blind).open()).isFalse();
        assertThat(blind.notes()).singleElement().asString().contains("secret.yaml", "set traefik.api");
        assertThat(blind.remembered()).isEmpty();
        assertThat(ours(decide(new TraefikSnapshot(files, Optional.of(TraefikConfig.EMPTY), Optional.empty())))
                        .open())
                .isTrue();
    }
}
