package org.bolabaden.outrider.cli.start;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.bolabaden.outrider.cli.command.BaseCommand;
import org.bolabaden.outrider.cli.importing.ServiceImporter;
import org.bolabaden.outrider.cli.importing.draft.ImportResult;
import org.bolabaden.outrider.cli.importing.draft.ImportedRegistryWriter;
import org.bolabaden.outrider.cli.importing.traefik.RunningTraefikConfig;
import org.bolabaden.outrider.core.config.Registry;
import org.bolabaden.outrider.core.config.settings.NodeSettings;
import org.bolabaden.outrider.core.config.yaml.ConfigurationException;
import org.bolabaden.outrider.core.config.yaml.ErrorCollector;
import org.bolabaden.outrider.core.config.yaml.SourceFile;
import org.bolabaden.outrider.features.fleet.docker.DockerApi;
import org.bolabaden.outrider.features.fleet.docker.compose.ComposeConfigRunner;
import org.bolabaden.outrider.features.fleet.traefik.TraefikApi;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code outrider import FILE} prints a services.yaml for Compose files, proxy files or running containers. */
@Command(
        name = "import",
        description = {
            "Prints a services.yaml for Compose files, Traefik's files, a haproxy.cfg, or"
                    + " running containers. If services.yaml exists, prints only what it lacks.",
            "Changes no file."
        })
public final class ImportCommand extends BaseCommand {
    private static final Path INPUT = Path.of("-");

    @Parameters(
            arity = "0..*",
            paramLabel = "FILE",
            description = "Files of Compose, Traefik or HAProxy; - is standard input. Default: the running containers")
    private List<Path> files = List.of();

    @Option(names = "--node", paramLabel = "NAME", description = "The node that runs the services (default: this one)")
    private @Nullable String node;

    @Option(
            names = "--docker",
            paramLabel = "SOCKET",
            defaultValue = "/var/run/docker.sock",
            description = "Docker's socket (default: ${DEFAULT-VALUE})")
    private Path docker = Path.of("/var/run/docker.sock");

    @Option(
            names = "--traefik",
            paramLabel = "URL",
            description = "Traefik's API, to read its entry points, defaultRule and file routers (default: none)")
    private @Nullable URI traefik;

    @Override
    public Integer call() throws Exception {
        // Without this property, a JVM prints a warning when Netty uses sun.misc.Unsafe. SidecarClient sets it too.
        System.setProperty("io.netty.noUnsafe", "true");
        NodeSettings settings = files().settings();
        RunningTraefikConfig running =
                traefik == null ? RunningTraefikConfig.NONE : RunningTraefikConfig.read(TraefikApi.at(traefik)::list);
        ServiceImporter importer =
                new ServiceImporter(node == null ? settings.node().value() : node, running);
        List<SourceFile> sources = sources();
        List<ImportResult> results = files.isEmpty()
                ? importer.ofContainers(new DockerApi(docker).containers())
                : importer.ofFiles(sources, System.getenv(), ComposeConfigRunner.INSTALLED);
        terminal().print(ServiceImporter.heading(sources) + ImportedRegistryWriter.of(results, existing(settings)));
        terminal().out().flush();
        return FINE;
    }

    /**
     * An empty services.yaml counts as missing, because a shell empties the file when the output is redirected to it.
     */
    private Registry existing(NodeSettings settings) throws IOException, ConfigurationException {
        Path source = settings.source();
        boolean empty = !Files.exists(source) || (Files.isRegularFile(source) && Files.size(source) == 0);
        return empty ? Registry.EMPTY : files().registry(settings);
    }

    private List<SourceFile> sources() throws IOException, ConfigurationException {
        ErrorCollector errors = new ErrorCollector();
        List<SourceFile> sources = new ArrayList<>();
        for (Path file : files) {
            if (file.equals(INPUT)) {
                sources.add(SourceFile.of(Path.of("standard input"), System.in.readNBytes(SourceFile.MAX_BYTES)));
            } else {
                SourceFile.read(file, errors).ifPresent(sources::add);
            }
        }
        errors.throwIfAny();
        return sources;
    }
}
