package org.bolabaden.outrider.features.fleet.discovery.hops;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.assertj.core.api.InstanceOfAssertFactories;
import org.bolabaden.outrider.core.config.routes.TraefikEntryPointNames;
import org.bolabaden.outrider.features.fleet.discovery.connectivity.HopProbeSnapshot;
import org.bolabaden.outrider.features.fleet.discovery.localroutes.HopSensitiveSettings;
import org.bolabaden.outrider.features.fleet.discovery.localroutes.TraefikCapabilitiesReader;
import org.bolabaden.outrider.features.fleet.discovery.routes.TestRoutes;
import org.bolabaden.outrider.features.fleet.discovery.routes.TraefikCapabilities;
import org.bolabaden.outrider.features.fleet.traefik.TraefikApi;
import org.bolabaden.outrider.features.fleet.traefik.TraefikApiListReader;
import org.bolabaden.outrider.features.fleet.traefik.TraefikProcess;
import org.bolabaden.outrider.features.fleet.traefik.model.EntryPoint;
import org.bolabaden.outrider.features.fleet.traefik.model.TraefikConfig;
import org.bolabaden.outrider.support.process.FreePorts;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What is said of the settings of a real Traefik. */
@Tag("slow")
class TraefikHopRemediesTest {
    @TempDir
    Path directory;

    private List<String> refusedCharacters = List.of();
    private boolean peerHasHaproxy;

    private List<String> remedy(String entryPoint, String challenges, String limit, boolean hasResolver)
            throws IOException {
        try (TraefikProcess traefik = TraefikProcess.traefik()
                .options("web", entryPoint)
                .settings(
                        "certificatesResolvers: {le: {acme: {storage: %s/acme.json, caServer: 'https://127.0.0.1:%d/', %s}}}"
                                .formatted(directory, FreePorts.next(), challenges))
                .file("labels.yaml", """
                    http:
                      routers: {shop: {rule: "Host(`shop.example.org`)", service: noop@internal, middlewares: [slow], tls: {certResolver: le}}}
                      middlewares: {slow: {rateLimit: {%s}}}
                    """.formatted(limit))
                .start()) {
            traefik.awaitRouter("shop");
            TraefikApi api = TraefikApi.at(URI.create(traefik.apiUrl()));
            TraefikConfig config = new TraefikApiListReader().read(api, api.overview(), List.of());
            EntryPoint web = config.entryPoints().get("web");
            TraefikCapabilities.OfEntryPoint facts = new TraefikCapabilities.OfEntryPoint(
                    TraefikCapabilitiesReader.ranges(web.forwardedHeaders()),
                    TraefikCapabilitiesReader.ranges(web.proxyProtocol()),
                    List.of(),
                    refusedCharacters,
                    "",
                    false);
            HopSensitiveSettings settings = HopSensitiveSettings.read(
                    config, new TraefikEntryPointNames(Optional.empty(), Optional.of("web"), false, false));
            return new TraefikHopRemedies(settings, api.usesTlsChallenge(), hasResolver)
                    .lines(TestRoutes.choices(
                            TestRoutes.telling(TestRoutes.at("10.8.0.1"), true, facts),
                            TestRoutes.telling(
                                    TestRoutes.at("10.8.0.2", TestRoutes.route("cloud.example.org")),
                                    peerHasHaproxy,
                                    TestRoutes.entryPoint()),
                            HopProbeSnapshot.NOTHING));
        }
    }

    @Test
    void whatWorksOnOneHostAloneIsNamedWithWhatToWrite() throws IOException {
        refusedCharacters = List.of("allowEncodedSlash");

        assertThat(String.join(
                        "\n",
                        remedy(
                                "asDefault: true",
                                "httpChallenge: {entryPoint: web}, tlsChallenge: {}",
                                "average: 5",
                                false)))
                .hasLineCount(8)
                .contains(
                        "allowACMEByPass: true on Traefik's entry point web",
                        "TLS-ALPN-01",
                        "cert_resolver in watcher.yaml, to match your labels: le",
                        "--entryPoints.websecure.forwardedHeaders.trustedIPs=10.8.0.1,10.8.0.2",
                        "trusted proxies",
                        "--entryPoints.websecure.http.encodedCharacters.allowEncodedSlash=true",
                        "rate limit slow@file",
                        "on node2 time out on this node after 60 s");
    }

    @Test
    void besideNodesWithHaproxyOnlyTheProxyProtocolIsAskedFor() throws IOException {
        peerHasHaproxy = true;

        assertThat(remedy(
                        "allowACMEByPass: true, transport: {respondingTimeouts: {readTimeout: 0s}}",
                        "httpChallenge: {entryPoint: web}",
                        "average: 5",
                        true))
                .singleElement(InstanceOfAssertFactories.STRING)
                .endsWith("--entryPoints.websecure.proxyProtocol.trustedIPs=10.8.0.1,10.8.0.2");
    }

    @Test
    void whoHasFollowedItHearsNoMore() throws IOException {
        peerHasHaproxy = true;

        assertThat(remedy(
                        "allowACMEByPass: true, proxyProtocol: {trustedIPs: [10.8.0.0/24]}, "
                                + " transport: {respondingTimeouts: {readTimeout: 0s}}",
                        "httpChallenge: {entryPoint: web}",
                        "average: 5",
                        true))
                .isEmpty();
    }
}
