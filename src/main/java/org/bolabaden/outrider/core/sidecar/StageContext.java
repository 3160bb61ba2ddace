package org.bolabaden.outrider.core.sidecar;

import io.micrometer.core.instrument.MeterRegistry;
import io.vertx.core.Vertx;
import java.nio.file.Path;
import java.time.Clock;
import org.bolabaden.outrider.core.config.settings.NodeSettings;
import org.bolabaden.outrider.support.events.EventLog;

/**
 * What most stages are made with.
 *
 * @param settings watcher.yaml as it was at the start
 * @param vertx the event loop of the stages that decide
 * @param httpVertx Quarkus' event loop, which answers clients
 */
public record StageContext(
        NodeSettings settings, Clock clock, EventLog events, MeterRegistry meters, Vertx vertx, Vertx httpVertx) {
    public Path stateDirectory() {
        return settings.stateDir();
    }
}
