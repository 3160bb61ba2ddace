package org.bolabaden.outrider.core.haproxy.sync;

import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import io.quarkus.runtime.annotations.RegisterForReflection;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.bolabaden.outrider.core.haproxy.socket.ServerRef;
import org.bolabaden.outrider.core.plan.ServerPlan.Admin;
import org.bolabaden.outrider.support.events.Event;
import org.bolabaden.outrider.support.events.EventSink;
import org.bolabaden.outrider.support.files.BackgroundWriter;
import org.bolabaden.outrider.support.files.FailureReportingStateWriter;
import org.bolabaden.outrider.support.files.StateFile;
import org.bolabaden.outrider.support.json.JsonRecord;
import org.bolabaden.outrider.support.observe.LowerCaseEnum;
import org.jspecify.annotations.Nullable;

/**
 * Keeps Outrider's changes to hand-written servers in the state directory, so that the next process can tell them from
 * an operator's. It writes in the background, because a failover must not wait for a disk.
 */
public final class ServerOverridesFile implements AutoCloseable {
    private static final String NAME = "haproxy-changes.json";
    private static final StateFile<Stored> FILE =
            StateFile.of(Stored.class, "changes to HAProxy's servers").indented();

    private final Path path;
    private final EventSink events;
    private final FailureReportingStateWriter writer;
    private final BackgroundWriter disk = new BackgroundWriter("haproxy-changes-file");
    private @Nullable Map<ServerRef, OutriderServerOverride> saved;

    @RegisterForReflection
    private record Stored(@JsonSetter(nulls = Nulls.FAIL) List<Line> servers) implements JsonRecord {
        Map<ServerRef, OutriderServerOverride> changes() {
            Map<ServerRef, OutriderServerOverride> changes = new HashMap<>();
            servers.forEach(line -> changes.put(new ServerRef(line.backend(), line.server()), line.change()));
            return changes;
        }
    }

    @RegisterForReflection
    private record Line(
            String backend, String server, String owner, String state, Optional<Integer> weight, boolean down)
            implements JsonRecord {
        static Line of(ServerRef ref, OutriderServerOverride change) {
            return new Line(
                    ref.backend(), ref.server(), change.owner(), change.admin().word(), change.weight(), change.down());
        }

        OutriderServerOverride change() {
            Admin admin = LowerCaseEnum.of(Admin.values(), state)
                    .orElseThrow(() -> new IllegalArgumentException(
                            "a saved server state is invalid," + " expected 'ready', 'drain' or 'maint'"));
            return new OutriderServerOverride(owner, admin, weight, down);
        }
    }

    public ServerOverridesFile(Path stateDirectory, EventSink events) {
        this.path = stateDirectory.resolve(NAME);
        this.events = events;
        this.writer = new FailureReportingStateWriter(
                events, "a restart now would mistake Outrider's changes in HAProxy for an operator's");
    }

    /** Returns the changes of the previous process; empty if there is no intact file. */
    Optional<Map<ServerRef, OutriderServerOverride>> read() {
        try {
            saved = FILE.read(path, Stored::changes).orElse(null);
        } catch (IOException damaged) {
            events.emit(Event.warn("state_unreadable")
                    .reason(damaged.getMessage()
                            + "; earlier drains and weights may stay in HAProxy until you reload it"));
        }
        return Optional.ofNullable(saved);
    }

    /** Has the changes written, unless the file has them already. Never blocks. */
    void save(Map<ServerRef, OutriderServerOverride> changes) {
        if (changes.equals(saved == null ? Map.of() : saved)) {
            return;
        }
        saved = changes;
        Stored stored = new Stored(changes.entrySet().stream()
                .map(one -> Line.of(one.getKey(), one.getValue()))
                .toList());
        disk.submit(() -> writer.keep(() -> FILE.write(path, stored)));
    }

    @Override
    public void close() {
        disk.close();
    }
}
