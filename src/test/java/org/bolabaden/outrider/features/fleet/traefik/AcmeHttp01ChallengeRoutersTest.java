package org.bolabaden.outrider.features.fleet.traefik;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.List;
import org.bolabaden.outrider.blackbox.Debian;
import org.bolabaden.outrider.core.config.settings.NodeSettings;
import org.bolabaden.outrider.features.fleet.traefik.model.TraefikConfig;
import org.bolabaden.outrider.features.outputs.proxyfiles.StartedFiles;
import org.bolabaden.outrider.support.names.Endpoint;
import org.bolabaden.outrider.support.process.FreePorts;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Which challenges a real Traefik sends to Outrider during an order. Nothing listens there, so these get 502. */
@Tag("slow")
class AcmeHttp01ChallengeRoutersTest {
    private static String status(TraefikProcess traefik, String host) {
        String url = "http://127.0.0.1:" + traefik.port("web") + AcmeChallengeRelayRouters.PATH + "token";
        return Debian.run(20, "curl", "-s", "-o", "/dev/null", "-w", "%{http_code}", "-H", "Host: " + host, url)
                .said();
    }

    @ParameterizedTest
    @ValueSource(strings = {"v2", "v3"})
    void anOrderTakesTheChallengesOfItsOwnNamesAlone(String syntax) throws IOException {
        AcmeHttp01ChallengeRouters routers = new AcmeHttp01ChallengeRouters(
                new AcmeChallengeReachability(NodeSettings.Traefik.DEFAULT, TraefikConfig.EMPTY, false),
                List.of("fleet.test"),
                new Endpoint("127.0.0.1", FreePorts.next()),
                false,
                List.of());
        try (TraefikProcess traefik = TraefikProcess.traefik()
                .settings("core: {defaultRuleSyntax: " + syntax + "}")
                .start()) {
            StartedFiles.WRITER.keep(List.of(traefik.provided().resolve("outrider.yaml")), routers);
            traefik.awaitRouter(":acme:order");

            assertThat(List.of("fleet.test", "Fleet.Test:80"))
                    .allMatch(host -> status(traefik, host).equals("502"));
            assertThat(List.of("mail.fleet.test", "fleet.test.example.org", "myfleet.test", "fleet-test"))
                    .allMatch(host -> status(traefik, host).equals("404"));
        }
    }
}
