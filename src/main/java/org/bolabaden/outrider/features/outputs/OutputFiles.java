package org.bolabaden.outrider.features.outputs;

import jakarta.inject.Singleton;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Stream;
import org.bolabaden.outrider.core.config.running.RunningConfiguration;
import org.bolabaden.outrider.core.config.settings.NodeSettings;
import org.bolabaden.outrider.core.config.settings.ProxyKind;
import org.bolabaden.outrider.core.operate.ProxyFiles;
import org.bolabaden.outrider.features.outputs.render.OutputStatus;
import org.bolabaden.outrider.features.outputs.render.OutputUpdateLoop;
import org.jboss.logging.Logger;

/** Gives the core the files that are rendered from templates. */
@Singleton
public record OutputFiles(RunningConfiguration configuration, OutputUpdateLoop outputLoop) implements ProxyFiles {
    private static final Logger LOG = Logger.getLogger(OutputFiles.class);

    @Override
    public boolean render(boolean overwrite, Duration within) {
        return rendered(overwrite, within).stream().anyMatch(output -> output.state() == OutputStatus.State.HELD);
    }

    private List<OutputStatus> rendered(boolean overwrite, Duration within) {
        try {
            return outputLoop.now(overwrite).toCompletableFuture().get(within.toMillis(), TimeUnit.MILLISECONDS);
        } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
        } catch (ExecutionException | TimeoutException late) {
            // The output stage reports its own faults; the caller only gets the outputs' statuses.
            LOG.debug("the rendering failed or timed out; replying with the current state of the proxy files", late);
        }
        return outputLoop.statuses();
    }

    @Override
    public void renderSoon() {
        outputLoop.renderSoon();
    }

    @Override
    public Stream<Path> templates() {
        return outputLoop.templates(configuration.settings());
    }

    @Override
    public boolean carryDrains() {
        return configuration.settings().templates().stream().anyMatch(this::carriesDrains);
    }

    /** Returns true if a proxy learns of drains from that file. Its socket does not tell HAProxy of a maintenance page. */
    public boolean carriesDrains(NodeSettings.Template template) {
        return switch (template.kind()) {
            case "builtin:traefik-http", "builtin:haproxy-http" -> true;
            case "builtin:haproxy-tcp" ->
                configuration.settings().haproxy().socket().isEmpty();
            default -> ProxyKind.of(template) == ProxyKind.TRAEFIK;
        };
    }
}
