package org.bolabaden.outrider.features.fleet.discovery.hops;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.bolabaden.outrider.core.config.load.ConfigurationDirectory;
import org.bolabaden.outrider.core.config.routes.EntryPointScheme;
import org.bolabaden.outrider.core.config.settings.NodeSettings;
import org.bolabaden.outrider.features.fleet.discovery.connectivity.HopProbeResult;
import org.bolabaden.outrider.features.fleet.discovery.connectivity.HopProbeSnapshot;
import org.bolabaden.outrider.features.fleet.discovery.connectivity.HopProbeSnapshotFile;
import org.bolabaden.outrider.features.fleet.discovery.connectivity.NodeEntryPoint;
import org.bolabaden.outrider.features.fleet.discovery.routes.TestRoutes;
import org.bolabaden.outrider.features.fleet.traefik.PlannedProxyFiles;
import org.bolabaden.outrider.support.names.Endpoint;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What discovery keeps on the disk for the hops. */
class HopStateTest {
    private static final String CERTIFICATE = "-----BEGIN CERTIFICATE-----\nQUJD\n-----END CERTIFICATE-----\n";

    @TempDir
    Path directory;

    @Test
    void whatWasProvenIsKnownAfterARestart() throws IOException {
        NodeEntryPoint entryPoint = new NodeEntryPoint(TestRoutes.OTHER, EntryPointScheme.HTTPS);
        HopProbeSnapshot snapshot = new HopProbeSnapshot(
                "0f".repeat(16),
                Map.of("node2", List.of(InetAddress.ofLiteral("10.8.0.2"), InetAddress.ofLiteral("fd00::2"))),
                Map.of(entryPoint, new HopProbeResult(new Endpoint("10.8.0.2", 443), true, false, true)),
                "127.0.0.1:9444",
                Set.of(entryPoint),
                Map.of());

        HopProbeSnapshotFile.in(directory).write(snapshot);

        assertThat(HopProbeSnapshotFile.in(directory).read()).isEqualTo(snapshot);
        assertThat(snapshot.toString()).doesNotContain(snapshot.key());
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"", "{", "[]", "{\"key\": \"a } #\"}", "{\"ways\": [{}]}", "{\"resolved\": {\"a\": [\"b\"]}}"})
    void aDamagedFileHasNothing(String text) throws IOException {
        Files.writeString(HopProbeSnapshotFile.in(directory).path(), text);

        assertThat(HopProbeSnapshotFile.in(directory).read()).isEqualTo(HopProbeSnapshot.NOTHING);
    }

    @Test
    void theProxiesGetTheCertificatesOfTheAuthorityFileAndNoKeyThatStandsInIt() throws Exception {
        Files.writeString(
                directory.resolve("ca.pem"),
                "\uFEFFBag Attributes\r\n-----BEGIN PRIVATE KEY-----\nS0VZ\n-----END PRIVATE KEY-----\n"
                        + CERTIFICATE.replace("\n", "\r\n"));
        NodeSettings settings = withAuthorityFile();

        String text = new NodeCaCertificates().text(settings);

        assertThat(text).isEqualTo(CERTIFICATE);
        HopProbeResult carrying = new HopProbeResult(new Endpoint("10.8.0.2", 443), true, false, true);
        HopProbeSnapshot proven = new HopProbeSnapshot(
                "key",
                Map.of(),
                Map.of(new NodeEntryPoint(TestRoutes.OTHER, EntryPointScheme.HTTPS), carrying),
                "",
                Set.of(),
                Map.of());
        assertThat(NodeCaCertificates.desiredCopy(settings, proven, text))
                .contains(new PlannedProxyFiles.CaCopy(directory.resolve("outrider-nodes.pem"), CERTIFICATE));
    }

    private NodeSettings withAuthorityFile() throws Exception {
        Files.writeString(directory.resolve("watcher.yaml"), """
                node: node1
                discovery: {ca_file: ca.pem}
                haproxy: {socket: /run/admin.sock}
                templates: [{input: "builtin:haproxy-tcp", output: %s/tcp.cfg}]
                """.formatted(directory));
        return new ConfigurationDirectory(directory, Map.of()).settings();
    }
}
