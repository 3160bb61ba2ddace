package org.bolabaden.outrider.apply.haproxy.sync;

import java.nio.file.Path;
import java.util.Optional;
import org.bolabaden.outrider.support.observe.EventSink;

/**
 * Tells which of the states that HAProxy has at the first reading were set by an earlier Outrider.
 *
 * @param file has the changes to hand-written servers, and takes those of this process too
 * @param upgraded true if the previous release kept dead servers in maintenance, so that the maintenance found first is
 *     ours
 * @param byNames true if the previous release ruled every backend whose servers are all named {@code host:port}
 */
public record ServerOverridesBeforeRestart(Optional<ServerOverridesFile> file, boolean upgraded, boolean byNames) {
    public static final ServerOverridesBeforeRestart NONE =
            new ServerOverridesBeforeRestart(Optional.empty(), false, false);

    public static ServerOverridesBeforeRestart in(Path stateDirectory, boolean upgraded, EventSink events) {
        return new ServerOverridesBeforeRestart(
                Optional.of(new ServerOverridesFile(stateDirectory, events)),
                upgraded,
                OutriderUpgradeDetector.wentByNames(stateDirectory));
    }
}
