package org.bolabaden.outrider.features.fleet.discovery.connectivity;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.List;
import java.util.Optional;
import org.bolabaden.outrider.core.config.Templates;
import org.bolabaden.outrider.core.config.settings.NodeSettings;
import org.bolabaden.outrider.core.health.ratelimit.TraefikProbeRateLimiter;
import org.bolabaden.outrider.features.fleet.traefik.HopProbeRouters;
import org.bolabaden.outrider.features.fleet.traefik.OutriderOwnedRouterFile;
import org.bolabaden.outrider.features.fleet.traefik.TraefikProcess;
import org.bolabaden.outrider.features.outputs.proxyfiles.StartedFiles;
import org.bolabaden.outrider.support.names.Endpoint;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What a hop test finds at a real Traefik. */
@Tag("slow")
class ProxyHopProbeTest {
    private static final String LOGIN = "http: {middlewares: [login@file]}, ";

    private static Optional<HopProbeResult> resultAt(String options, String routersAt, String nodeAddress)
            throws IOException {
        try (TraefikProcess traefik = TraefikProcess.traefik()
                .oftenChanged()
                .options("web", options)
                .entryPoint("other")
                .file(
                        "own.yaml",
                        "{tls: {options: {default: {sniStrict: true}}}, http: {middlewares: {login: {basicAuth: {users: ['a:b']}}}}}")
                .start()) {
            NodeSettings.Template template =
                    Templates.of("builtin:traefik-http", traefik.provided().resolve("outrider.yaml"));
            StartedFiles.WRITER.keep(
                    OutriderOwnedRouterFile.outputs(List.of(template)),
                    new HopProbeRouters(List.of(routersAt), List.of(nodeAddress), Optional.empty()));
            traefik.write("later.yaml", "http: {routers: {later: {rule: 'Path(`/`)', service: noop@internal}}}");
            traefik.awaitRouter("later");
            return test(traefik.port("web"));
        }
    }

    private static Optional<HopProbeResult> test(int port) {
        return new ProxyHopProbe(new Endpoint("127.0.0.1", port), new TraefikProbeRateLimiter(System::nanoTime))
                .ofEntryPoint(true);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "proxyProtocol: {trustedIPs: [127.0.0.1]} | web   | 127.0.0.1 | true  | true  | true",
                "proxyProtocol: {trustedIPs: [10.8.0.1]}  | web   | 127.0.0.1 | true  | true  | false",
                "asDefault: true                          | web   | 127.0.0.1 | true  | true  | false",
                "proxyProtocol: {trustedIPs: [10.8.0.1]}  | web   | 10.8.0.1  | true  | false | false",
                "proxyProtocol: {trustedIPs: [127.0.0.1]} | other | 127.0.0.1 | false | false | false"
            })
    void itTellsTheHopsApartBehindALoginAndSniStrict(
            String options, String routersAt, String node, boolean atEntryPoint, boolean asNode, boolean carries)
            throws IOException {
        assertThat(resultAt(LOGIN + options, routersAt, node))
                .hasValueSatisfying(result -> assertThat(result)
                        .isEqualTo(new HopProbeResult(result.address(), atEntryPoint, asNode, carries)));
    }

    /** So does a port that Docker publishes while its container is away. */
    @Test
    void aPortThatHangsUpOnEveryConnectionGivesNoResult() throws IOException {
        try (ServerSocket port = new ServerSocket(0, 0, InetAddress.getLoopbackAddress())) {
            Thread.startVirtualThread(() -> {
                try {
                    while (true) {
                        port.accept().close();
                    }
                } catch (IOException closed) {
                    // The test is over.
                }
            });

            assertThat(test(port.getLocalPort())).isEmpty();
        }
    }
}
