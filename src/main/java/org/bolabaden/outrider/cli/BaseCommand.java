package org.bolabaden.outrider.cli;

import io.quarkus.runtime.annotations.RegisterForReflection;
import java.nio.file.Path;
import java.util.Objects;
import java.util.concurrent.Callable;
import org.bolabaden.outrider.config.registry.load.ConfigurationDirectory;
import org.bolabaden.outrider.config.registry.yaml.ConfigurationException;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** The base of all commands. It gives them their output and the configuration directory. */
@Command(mixinStandardHelpOptions = true)
@RegisterForReflection
abstract class BaseCommand implements Callable<Integer> {
    static final int FINE = 0;
    static final int UNHEALTHY = 1;
    static final int BAD_USAGE = 2;

    @Spec
    private @Nullable CommandSpec spec;

    CommandSpec spec() {
        return Objects.requireNonNull(spec, "picocli sets it");
    }

    Terminal terminal() {
        return Terminal.of(spec());
    }

    /** Returns the configuration directory that {@code --config} names. */
    Path directory() {
        return ((OutriderCommand) spec().root().userObject()).config();
    }

    ConfigurationDirectory files() {
        return new ConfigurationDirectory(directory(), System.getenv());
    }

    /** Returns a client for the sidecar at the address in watcher.yaml. */
    SidecarClient sidecar() throws ConfigurationException {
        return new SidecarClient(files().settings());
    }

    ParameterException misused(String how) {
        return new ParameterException(spec().commandLine(), how);
    }
}
