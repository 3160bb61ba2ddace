package org.bolabaden.outrider.cli.command;

import io.quarkus.runtime.annotations.RegisterForReflection;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import java.util.concurrent.Callable;
import org.bolabaden.outrider.cli.client.SidecarClient;
import org.bolabaden.outrider.cli.terminal.Terminal;
import org.bolabaden.outrider.core.config.load.ConfigFileKind;
import org.bolabaden.outrider.core.config.load.ConfigurationDirectory;
import org.bolabaden.outrider.core.config.yaml.ConfigurationException;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** The base of all commands. It gives them their output and the configuration directory. */
@Command(mixinStandardHelpOptions = true)
@RegisterForReflection
public abstract class BaseCommand implements Callable<Integer> {
    public static final int FINE = 0;
    public static final int UNHEALTHY = 1;
    public static final int BAD_USAGE = 2;

    @Spec
    private @Nullable CommandSpec spec;

    public CommandSpec spec() {
        return Objects.requireNonNull(spec, "picocli sets it");
    }

    public Terminal terminal() {
        return Terminal.of(spec());
    }

    /** Returns the value of {@code --config}. */
    public Path configOption() {
        return spec().root().findOption("--config").getValue();
    }

    /**
     * Returns the configuration directory. {@code --config} may also name one of the files that Outrider looks for in
     * it.
     */
    public Path directory() {
        Path given = configOption();
        if (ConfigFileKind.named(given).isPresent() && !Files.isDirectory(given)) {
            return given.toAbsolutePath().resolveSibling("").normalize();
        }
        if (Files.exists(given) && !Files.isDirectory(given)) {
            throw new IllegalArgumentException("--config is the file " + given
                    + ", expected the directory that has services.yaml and watcher.yaml");
        }
        return given;
    }

    public ConfigurationDirectory files() {
        return new ConfigurationDirectory(directory(), System.getenv());
    }

    /** Returns a client for the sidecar at the address in watcher.yaml. */
    public SidecarClient sidecar() throws ConfigurationException {
        return new SidecarClient(files().settings());
    }

    public ParameterException misused(String how) {
        return new ParameterException(spec().commandLine(), how);
    }
}
