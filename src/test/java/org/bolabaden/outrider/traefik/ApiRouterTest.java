package org.bolabaden.outrider.traefik;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;
import org.bolabaden.outrider.registry.NodeSettings.Template;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Outrider's own way to the API of a real Traefik, at its entry point for visitors. */
class ApiRouterTest {
    private static List<JsonNode> routers(TraefikApi api) {
        try {
            return api.list("http/routers");
        } catch (IOException notYet) {
            return List.of();
        }
    }

    @Test
    void theApiAnswersWithTheKeyAloneWhichNobodyIsShown() throws IOException {
        try (TraefikProcess traefik =
                TraefikProcess.traefik().entryPoint("websecure").start()) {
            Path rendered = traefik.provided().resolve("outrider.yaml");
            List<Template> templates = List.of(new Template("builtin:traefik-http", rendered, List.of(), List.of()));
            URI edge = URI.create("https://127.0.0.1:" + traefik.port("websecure"));

            TraefikApi api = new ApiRouter().open(templates, edge).orElseThrow();
            await().atMost(Duration.ofSeconds(20)).until(() -> !routers(api).isEmpty());

            assertThat(routers(api)).filteredOn(TraefikApi::isOurs).hasSize(1);
            assertThat(routers(TraefikApi.by(edge, "another"))).isEmpty();
            assertThat(api).hasToString(edge.toString());
            Path file = rendered.resolveSibling("outrider-api.yaml");
            assertThat(mode(file)).isEqualTo("rw-r-----");
            assertThat(new ProviderFiles().read(templates).http().routers()).isEmpty();
        }
    }

    private static String mode(Path file) throws IOException {
        return PosixFilePermissions.toString(Files.getPosixFilePermissions(file));
    }

    @Test
    void aTraefikThatDoesNotTakeTheFileGetsItAsReadableAsTheRenderedOne(@TempDir Path directory) throws IOException {
        Path rendered = Files.writeString(directory.resolve("outrider.yaml"), "");
        Path file = directory.resolve("outrider-api.yaml");
        List<Template> templates = List.of(new Template("builtin:traefik-http", rendered, List.of(), List.of()));
        URI edge = URI.create("https://10.8.0.1");
        ApiRouter router = new ApiRouter(Duration.ZERO);

        router.open(templates, edge);
        assertThat(mode(file)).isEqualTo("rw-r-----");
        router.open(templates, edge);
        assertThat(mode(file)).isEqualTo("rw-r--r--");

        new ApiRouter().open(templates, edge);
        assertThat(mode(file)).isEqualTo("rw-r--r--");
    }
}
