package org.bolabaden.outrider.features.fleet.traefik;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.bolabaden.outrider.features.fleet.traefik.model.ConfigElementKind;
import org.bolabaden.outrider.features.outputs.proxyfiles.StartedFiles;
import org.bolabaden.outrider.features.outputs.traefik.check.DynamicConfigFile;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Faults that a router of Outrider's own cannot have. */
class OutriderOwnedRouterFileTest {
    private static final String RULE = "Host(`a.example.org`)";

    private record Printed(OutriderOwnedRouterFile file, String text) implements OutriderOwnedRouters {}

    private static String file(String service, String entryPoint) {
        return new RouterYamlBuilder("a test.")
                .add(OutriderOwnedRouter.http(":a", RULE, 1, service).at(List.of(entryPoint)))
                .text();
    }

    @ParameterizedTest
    @ValueSource(strings = {"a[.]example[.]org", "^a[.]example[.]org", "a[.]example[.]org$", "^a|b$"})
    void aPatternOfHostsIsAnchored(String pattern) {
        assertThatIllegalArgumentException()
                .isThrownBy(() ->
                        OutriderOwnedRouter.http(":a", RULE + " || HostRegexp(`" + pattern + "`)", 1, "noop@internal"))
                .withMessageContaining("not anchored");
    }

    @Test
    void anEmptyListOfEntryPointsDoesNotMeanAll() {
        assertThatIllegalArgumentException()
                .isThrownBy(() ->
                        OutriderOwnedRouter.http(":a", RULE, 1, "noop@internal").at(List.of()));
    }

    @Test
    void noElementHasANameThatALabelCouldHave() {
        assertThatIllegalArgumentException().isThrownBy(() -> OutriderOwnedRouter.http("a", RULE, 1, "noop@internal"));
        assertThatIllegalArgumentException()
                .isThrownBy(() ->
                        new RouterYamlBuilder("").define(ConfigElementKind.HTTP_MIDDLEWARE, "strip-www", Map.of()));
    }

    @Test
    void theNameOfAnEntryPointStaysText() {
        String odd = "web\"], {{ env }}: #";

        String text = file("noop@internal", odd);

        assertThat(DynamicConfigFile.isTemplated(text)).isFalse();
        assertThat(ApiRouterFile.entryPointsIn(text)).containsExactly(odd);
    }

    @Test
    void aTextThatTraefikWouldRefuseLeavesTheFileAsItWas(@TempDir Path directory) throws IOException {
        Path output = directory.resolve("outrider.yaml");
        String good = file("noop@internal", "web");
        StartedFiles.WRITER.keep(List.of(output), new Printed(OutriderOwnedRouterFile.HOP, good));

        assertThatIOException()
                .isThrownBy(() -> StartedFiles.WRITER.keep(
                        List.of(output), new Printed(OutriderOwnedRouterFile.HOP, file(":missing", "web"))))
                .withMessageContainingAll("outrider-hop.yaml:", ":missing");
        assertThat(OutriderOwnedRouterFile.HOP.beside(output)).hasContent(good);
    }
}
