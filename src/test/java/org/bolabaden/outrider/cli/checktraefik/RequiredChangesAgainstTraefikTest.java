package org.bolabaden.outrider.cli.checktraefik;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.bolabaden.outrider.features.fleet.traefik.TraefikApi;
import org.bolabaden.outrider.features.fleet.traefik.TraefikProcess;
import org.bolabaden.outrider.features.fleet.traefik.model.FileConfigParser;
import org.bolabaden.outrider.features.fleet.traefik.model.TraefikConfigTree;
import org.bolabaden.outrider.support.process.FreePorts;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * A real Traefik is started with a user's settings and the printed lines, in each form. It then has an API and trusts
 * the nodes.
 */
@Tag("slow")
class RequiredChangesAgainstTraefikTest {
    private final int port = FreePorts.next();
    private final String address = "127.0.0.1:" + port;

    @TempDir
    Path directory;

    private Path routes;

    @BeforeEach
    void aRouterToTheApi() throws IOException {
        routes = Files.createDirectory(directory.resolve("routes"));
        Files.writeString(
                routes.resolve("api.yaml"), "http: {routers: {api: {rule: 'PathPrefix(`/`)', service: api@internal}}}");
    }

    private DescribedTraefik described(String flags) {
        return new DescribedTraefik(flags).publishing("", 443, port).mount(routes.toString(), routes.toString());
    }

    @Test
    void flagsKeepTheNameOfTheEntryPointAsItIsSpelt() throws Exception {
        String own = "--entrypoints.forAll.address=" + address + " --providers.file.directory=" + routes;
        List<String> flags = new ArrayList<>(List.of(own.split(" ")));
        described(own).lines().forEach(line -> flags.add(line.substring("- ".length())));

        assertTrusts("forAll", flags, List.of());
        assertThat(described(String.join(" ", flags)).needs().areMet()).isTrue();
    }

    @Test
    void theEnvironment() throws Exception {
        String[] own = {"TRAEFIK_ENTRYPOINTS_HTTPS_ADDRESS=" + address, "TRAEFIK_PROVIDERS_FILE_DIRECTORY=" + routes};
        List<String> all = Stream.concat(
                        Stream.of(own),
                        described("").variables(own).lines().stream().map(line -> line.substring("- ".length())))
                .toList();

        assertTrusts("https", List.of(), all);
        assertThat(described("").variables(all.toArray(String[]::new)).needs().areMet())
                .isTrue();
    }

    @Test
    void aYamlFileWhichMakesTraefikIgnoreItsFlags() throws Exception {
        String own = "{entrypoints: {forAll: {address: '%s'}}, providers: {file: {directory: %s}}}"
                .formatted(address, routes);
        String flag = "--entryPoints.ignored.address=127.0.0.1:" + FreePorts.next();
        String lines =
                String.join("\n", described(flag).file("/traefik.yml", own).lines());
        JsonNode merged = new ObjectMapper()
                .readerForUpdating(FileConfigParser.yaml(own).node())
                .readValue(FileConfigParser.yaml(lines).node());
        Files.writeString(directory.resolve("traefik.yml"), merged.toString());

        assertTrusts("forAll", List.of(flag), List.of());
        assertThat(described(flag)
                        .file("/traefik.yml", merged.toString())
                        .needs()
                        .areMet())
                .isTrue();
    }

    @Test
    void aTomlFileThatAFlagNames() throws Exception {
        String own =
                "[entryPoints.https]\naddress = '%s'\n[providers.file]\ndirectory = '%s'\n".formatted(address, routes);
        String flag = "--configFile=conf.toml";
        String all =
                own + String.join("\n", described(flag).file("/conf.toml", own).lines());
        Files.writeString(directory.resolve("conf.toml"), all);

        assertTrusts("https", List.of(flag), List.of());
        assertThat(described(flag).file("/conf.toml", all).needs().areMet()).isTrue();
    }

    private void assertTrusts(String entryPoint, List<String> flags, List<String> variables) throws Exception {
        ProcessBuilder command = new ProcessBuilder(
                        Stream.concat(Stream.of(TraefikProcess.program().toString()), flags.stream())
                                .toList())
                .directory(directory.toFile())
                .redirectErrorStream(true)
                .redirectOutput(directory.resolve("log").toFile());
        variables.forEach(one -> command.environment().put(one.split("=", 2)[0], one.split("=", 2)[1]));
        Process traefik = command.start();
        try {
            List<JsonNode> entryPoints = await().failFast("Traefik ended", () -> !traefik.isAlive())
                    .ignoreExceptions()
                    .until(() -> TraefikApi.at(URI.create("http://" + address)).list("entrypoints"), any -> true);
            assertThat(entryPoints).singleElement().satisfies(one -> {
                assertThat(one.path("name").asText()).isEqualTo(entryPoint);
                assertThat(new TraefikConfigTree(one)
                                .at("proxyProtocol", "trustedIPs")
                                .texts())
                        .isEqualTo(DescribedTraefik.NODES);
            });
        } finally {
            traefik.destroyForcibly().waitFor();
        }
    }
}
