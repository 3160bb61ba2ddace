package org.bolabaden.outrider.features.outputs.traefik;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import org.bolabaden.outrider.core.config.settings.NodeSettings;
import org.bolabaden.outrider.core.config.values.ServiceName;
import org.bolabaden.outrider.features.fleet.traefik.TraefikSnapshot;
import org.bolabaden.outrider.features.fleet.traefik.model.Configs;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A service of services.yaml has the same host as a TCP router of the user's. */
class AccessRestrictedTcpRoutersTest {
    private static final String HOST = "store.example.org";

    private static RouterCoexistencePlanner.Decision beside(String router, List<UserDefinedRouter> remembered) {
        TraefikSnapshot snapshot = new TraefikSnapshot(
                Configs.file("""
                tls: {options: {cards: {clientAuth: {clientAuthType: RequireAnyClientCert}}, modern: {minVersion: VersionTLS13}}}
                http: {middlewares: {office: {compress: {}}}}
                tcp:
                  middlewares: {office: {ipAllowList: {sourceRange: [10.0.0.0/8]}}, few: {inFlightConn: {amount: 3}}}
                  routers: {store: {service: store, %s}}
                """.formatted(router.replace("NAME", "HostSNI(`" + HOST + "`)"))),
                Optional.empty(),
                Optional.empty());
        return RouterCoexistencePlanner.decide(
                List.of(Renderings.service(HOST).local(80).build()),
                NodeSettings.Traefik.DEFAULT,
                UserTraefikConfiguration.of(snapshot, NodeSettings.Traefik.DEFAULT),
                remembered);
    }

    private static boolean isServed(RouterCoexistencePlanner.Decision decision) {
        return decision.routers().services().get(new ServiceName(HOST)).open();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "rule: 'NAME', tls: {}, middlewares: [office]",
                "rule: 'NAME', tls: {passthrough: true}, middlewares: [office], entryPoints: [websecure]",
                "rule: 'NAME', tls: {}, middlewares: [unseen@docker]",
                "rule: 'NAME && ClientIP(`10.0.0.0/8`)', tls: {}",
                "rule: 'NAME', tls: {options: cards}",
                "rule: 'HostSNIRegexp(`^[a-z]+[.]example[.]org$`)', tls: {}, middlewares: [office]"
            })
    void aProtectedOneKeepsTheHostAndTheUserIsTold(String router) {
        RouterCoexistencePlanner.Decision decision = beside(router, List.of());

        assertThat(isServed(decision)).isFalse();
        assertThat(decision.notes())
                .singleElement()
                .extracting(RouterCoexistencePlanner.Note::text)
                .asString()
                .contains("your TCP router 'store@file'", "middlewares: []");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "rule: 'NAME', tls: {}",
                "rule: 'NAME', tls: {options: modern}, middlewares: [few]",
                "rule: 'NAME', tls: {}, middlewares: [office], entryPoints: [postgres]",
                "rule: 'HostSNI(`other.example.org`)', tls: {}, middlewares: [office]",
                "rule: 'HostSNI(`*`)', tls: {passthrough: true}, middlewares: [office]"
            })
    void oneThatKeepsOutNoClientOfTheHostLeavesItToTheService(String router) {
        assertThat(isServed(beside(router, List.of()))).isTrue();
    }

    @Test
    void theAccessControlHoldsWhileItsContainerIsStopped() {
        List<UserDefinedRouter> remembered = beside("rule: 'NAME', tls: {}, middlewares: [office]", List.of())
                .remembered();

        assertThat(isServed(beside("rule: 'HostSNI(`other.example.org`)', tls: {}", remembered)))
                .isFalse();
    }
}
