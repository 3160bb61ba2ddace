package org.bolabaden.outrider.features.outputs.proxyfiles;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.bolabaden.outrider.features.fleet.traefik.AcmeChallengeRelayRouters;
import org.bolabaden.outrider.features.fleet.traefik.HopProbeRouters;
import org.bolabaden.outrider.features.fleet.traefik.OutriderOwnedRouterFile;
import org.bolabaden.outrider.features.fleet.traefik.OutriderOwnedRouters;
import org.bolabaden.outrider.features.fleet.traefik.PlannedProxyFiles;
import org.bolabaden.outrider.support.names.Endpoint;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The one writer of the files beside the rendered ones. */
class ProxyFileWriterTest {

    private static final HopProbeRouters HOP =
            new HopProbeRouters(List.of("websecure"), List.of("10.8.0.1"), Optional.empty());

    @AutoClose
    private final ProxyFileWriter files = new ProxyFileWriter(event -> {});

    @TempDir
    Path directory;

    @BeforeEach
    void start() {
        files.start();
    }

    private void plan(long number, Path place, Map<OutriderOwnedRouterFile, Optional<OutriderOwnedRouters>> routers)
            throws InterruptedException {
        PlannedProxyFiles.CaCopy copy =
                new PlannedProxyFiles.CaCopy(place.resolve("outrider-nodes.pem"), "certificates");
        files.follow(
                number, new PlannedProxyFiles(List.of(place.resolve("outrider.yaml")), routers, Optional.of(copy)));
        files.await(number);
    }

    @Test
    void aPlansFilesAreInPlaceWhenItsRenderingMayBegin() throws Exception {
        plan(1, directory, Map.of(OutriderOwnedRouterFile.HOP, Optional.of(HOP)));

        assertThat(directory.resolve("outrider-hop.yaml")).hasContent(HOP.text());
        assertThat(directory.resolve("outrider-nodes.pem")).hasContent("certificates");
    }

    @Test
    void aFileThatThePlanDoesNotNameStaysAndOneWithoutContentGoes() throws Exception {
        plan(1, directory, Map.of(OutriderOwnedRouterFile.HOP, Optional.of(HOP)));

        plan(2, directory, Map.of());
        assertThat(directory.resolve("outrider-hop.yaml")).exists();

        plan(3, directory, Map.of(OutriderOwnedRouterFile.HOP, Optional.empty()));
        assertThat(directory.resolve("outrider-hop.yaml")).doesNotExist();
    }

    @Test
    void theFileForKeepalivedExistsWhileTheNodeIsDrained() throws Exception {
        files.follow(1, PlannedProxyFiles.NONE.withDrain(directory, true));
        files.await(1);
        assertThat(directory.resolve("drained")).hasContent("1");

        files.follow(2, PlannedProxyFiles.NONE.withDrain(directory, false));
        files.await(2);
        assertThat(directory.resolve("drained")).doesNotExist();
    }

    @Test
    void aDirectoryThatCannotBeWrittenIsOneCauseHoldsUpNoRenderingAndIsTriedAgain() throws Exception {
        Path blocked = Files.createFile(directory.resolve("traefik"));
        AcmeChallengeRelayRouters challenges =
                new AcmeChallengeRelayRouters(List.of("web"), new Endpoint("127.0.0.1", 9190), false, true);

        plan(
                1,
                blocked,
                Map.of(
                        OutriderOwnedRouterFile.HOP,
                        Optional.of(HOP),
                        OutriderOwnedRouterFile.CHALLENGES,
                        Optional.of(challenges)));

        assertThat(files.causes(Instant.EPOCH)).singleElement().asString().contains("outrider-acme.yaml");
        assertThat(files.caFault()).isPresent();

        Files.delete(blocked);
        Files.createDirectory(blocked);
        await().until(() ->
                files.causes(Instant.EPOCH).isEmpty() && files.caFault().isEmpty());
        assertThat(blocked.resolve("outrider-hop.yaml")).hasContent(HOP.text());
    }
}
