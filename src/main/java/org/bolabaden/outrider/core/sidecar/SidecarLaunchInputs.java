package org.bolabaden.outrider.core.sidecar;

import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.bolabaden.outrider.core.config.load.ConfigurationDirectory;
import org.bolabaden.outrider.core.config.load.LoadedRegistry;
import org.bolabaden.outrider.core.config.settings.DistributionSettings;
import org.bolabaden.outrider.core.config.settings.NodeSettings;
import org.bolabaden.outrider.core.config.yaml.ConfigurationException;
import org.bolabaden.outrider.support.events.RecordedEvent;
import org.bolabaden.outrider.support.process.ReloadSignalHandler;
import org.jspecify.annotations.Nullable;

/**
 * The inputs that {@code outrider run} hands to the stages, which Quarkus creates. The registry is read while Quarkus
 * starts, since each takes a third of the time until the first check.
 */
public final class SidecarLaunchInputs {
    private static final ScopedValue<SidecarLaunchInputs> CURRENT = ScopedValue.newInstance();

    public final ConfigurationDirectory directory;
    public final NodeSettings settings;
    final boolean force;
    final ReloadSignalHandler signals;
    final Function<RecordedEvent, String> logLine;
    private @Nullable CompletableFuture<Optional<LoadedRegistry>> reading;

    private SidecarLaunchInputs(
            ConfigurationDirectory directory,
            NodeSettings settings,
            boolean force,
            ReloadSignalHandler signals,
            Function<RecordedEvent, String> logLine) {
        this.directory = directory;
        this.settings = settings;
        this.force = force;
        this.signals = signals;
        this.logLine = logLine;
        this.reading = CompletableFuture.supplyAsync(
                this::read, Thread.ofPlatform().daemon().name("first-reading")::start);
    }

    /**
     * Begins to read the registry, and runs Quarkus meanwhile.
     *
     * @param force true to accept the files however much of the previous registry they remove
     * @param logLine makes an event's line for standard output
     * @param quarkus creates the stages on this thread
     */
    public static void run(
            ConfigurationDirectory directory,
            NodeSettings settings,
            boolean force,
            ReloadSignalHandler signals,
            Function<RecordedEvent, String> logLine,
            Runnable quarkus) {
        ScopedValue.where(CURRENT, new SidecarLaunchInputs(directory, settings, force, signals, logLine))
                .run(quarkus);
    }

    static SidecarLaunchInputs current() {
        return CURRENT.get();
    }

    /** Waits for the registry and hands it over once; empty if the caller has to read it again. */
    Optional<LoadedRegistry> takeRegistry() {
        Optional<LoadedRegistry> read = reading == null ? Optional.empty() : reading.join();
        reading = null;
        return read;
    }

    private Optional<LoadedRegistry> read() {
        try {
            boolean pulledFirst =
                    directory.distribution().flatMap(DistributionSettings::git).isPresent();
            return pulledFirst ? Optional.empty() : Optional.of(directory.load(settings));
        } catch (ConfigurationException errors) {
            // Not reported here: the registry stage then loads the files itself, and handles the same errors.
            return Optional.empty();
        }
    }
}
