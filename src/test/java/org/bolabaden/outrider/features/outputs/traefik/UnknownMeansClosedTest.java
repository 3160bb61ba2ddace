package org.bolabaden.outrider.features.outputs.traefik;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import org.bolabaden.outrider.core.config.settings.NodeSettings;
import org.bolabaden.outrider.features.fleet.traefik.TraefikSnapshot;
import org.bolabaden.outrider.features.fleet.traefik.model.Configs;
import org.bolabaden.outrider.features.fleet.traefik.model.TraefikConfig;
import org.bolabaden.outrider.features.outputs.render.model.RouterCoexistenceRules.OfService;
import org.bolabaden.outrider.features.outputs.traefik.RouterCoexistencePlanner.Decision;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * A key or a middleware that Outrider does not know may keep clients out. Outrider's routers then offer no way round
 * it, and it is named.
 */
class UnknownMeansClosedTest {
    private static final String ROUTER = "rule: 'Host(`app.example.org`)', service: app, middlewares: [mine]";
    private static final String MIDDLEWARE = "headers: {frameDeny: true}";
    private static final String SERVICE = "loadBalancer: {passHostHeader: true}";
    private static final NodeSettings.Traefik SETTINGS = new NodeSettings.Traefik(
            Optional.empty(),
            Optional.of("websecure"),
            Optional.empty(),
            Optional.empty(),
            false,
            Optional.empty(),
            Optional.empty(),
            List.of());

    private static Decision decide(TraefikConfig files, Optional<TraefikConfig> api) {
        UserTraefikConfiguration userConfig = UserTraefikConfiguration.of(
                new TraefikSnapshot(files, api.map(one -> one.withTlsOptionsOf(files)), Optional.empty()), SETTINGS);
        return RouterCoexistencePlanner.decide(
                List.of(Renderings.service("app.example.org").local(80).build()), SETTINGS, userConfig, List.of());
    }

    private static Decision byApi(String router, String middleware, String service) {
        return decide(
                TraefikConfig.EMPTY,
                Optional.of(Configs.api(
                        "[{name: websecure}]",
                        "[{name: app@file, " + router + "}]",
                        "[{name: app@file, " + service + "}]",
                        "[{name: mine@file, " + middleware + "}]")));
    }

    private static Decision byFile(String router, String middleware, String service) {
        return decide(
                Configs.file("http: {routers: {app: {%s}}, middlewares: {mine: {%s}}, services: {app: {%s}}}"
                        .formatted(router, middleware, service)),
                Optional.empty());
    }

    private static Decision atEntryPoint(String tls, String options) {
        return decide(
                Configs.file("tls: {options: {mine: {" + options + "}}}"),
                Optional.of(Configs.api("[{name: websecure, http: {tls: {" + tls + "}}}]", "", "", "")));
    }

    private static OfService ours(Decision decision) {
        return decision.routers().services().values().iterator().next();
    }

    private static void assertClosedAndNamed(Decision decision, String named) {
        assertThat(ours(decision).open()).isFalse();
        assertThat(ours(decision).direct()).isFalse();
        assertThat(decision.notes()).singleElement().satisfies(note -> {
            assertThat(note.held()).isTrue();
            assertThat(note.text()).contains(named);
        });
    }

    @Test
    void withoutAnythingPlantedTheServiceIsOpen() {
        assertThat(ours(byApi(ROUTER, MIDDLEWARE, SERVICE)).open()).isTrue();
        assertThat(ours(byFile(ROUTER, MIDDLEWARE, SERVICE)).open()).isTrue();
        assertThat(ours(atEntryPoint("options: mine@file", "minVersion: VersionTLS13")))
                .satisfies(ours -> assertThat(ours.open()).isTrue())
                .satisfies(ours -> assertThat(ours.tlsOptions()).isEmpty());
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '"',
            value = {
                ROUTER + ", planted: staff  |" + MIDDLEWARE + "|" + SERVICE + "| planted in app@file",
                ROUTER + ", tls: {planted: staff} |" + MIDDLEWARE + "|" + SERVICE + "| tls.planted in app@file",
                ROUTER + "| headers: {planted: staff} |" + SERVICE + "| headers.planted in mine@file",
                ROUTER + "| planted: {group: staff}   |" + SERVICE + "| middlewares: [mine@file]",
                ROUTER + "| plugin: {planted: {group: staff}} |" + SERVICE + "| middlewares: [mine@file]",
                ROUTER + "|" + MIDDLEWARE + "| loadBalancer: {planted: staff} | loadBalancer.planted in app@file"
            })
    void inTraefiksApiAndInItsFiles(String router, String middleware, String service, String named) {
        assertClosedAndNamed(byApi(router, middleware, service), named);
        assertClosedAndNamed(byFile(router, middleware, service), named);
    }

    @Test
    void inTheTlsOfTheEntryPoint() {
        assertClosedAndNamed(atEntryPoint("planted: staff", "minVersion: VersionTLS13"), "http.tls.planted");
    }

    @Test
    void tlsOptionsOfTheEntryPointThatAreNotUnderstoodAreRepeated() {
        assertThat(ours(atEntryPoint("options: mine@file", "planted: staff")).tlsOptions())
                .isEqualTo("mine@file");
        assertThat(ours(atEntryPoint("options: unseen@consul", "minVersion: VersionTLS13"))
                        .tlsOptions())
                .isEqualTo("unseen@consul");
    }
}
