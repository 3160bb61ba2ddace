package org.bolabaden.outrider.features.outputs.render;

import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiFunction;
import org.bolabaden.outrider.features.outputs.render.model.ServerModel;
import org.bolabaden.outrider.features.outputs.render.model.ServiceModel;
import org.bolabaden.outrider.features.outputs.render.model.TemplateModel;

/**
 * Paces the files of a HAProxy without a runtime socket, which learns of every change by a reload. Each reload leaves a
 * worker behind until its sessions end, so only an edit and a change of a primary go at once. It does no I/O, and is
 * not thread-safe.
 */
final class ReloadRateLimit {
    /**
     * The pause before a verdict, drain or address. Meanwhile HAProxy's own check and its retries pass over a dead
     * server.
     */
    private static final Duration FOR_STATES = Duration.ofSeconds(5);

    /** The pause before anything else. Slow start and the controller of weights change a weight every few seconds. */
    private static final Duration FOR_WEIGHTS = Duration.ofSeconds(30);

    /**
     * HAProxy ignores the signal while it still loads, and the command succeeds all the same. So a reload this close to
     * the last is repeated.
     */
    private static final Duration LOADING = Duration.ofSeconds(2);

    private final Map<Path, Written> written = new HashMap<>();

    /** The inputs of a file, by how soon HAProxy must learn of their change. */
    record Inputs(List<?> urgent, List<?> states) {
        /** Sorts the inputs of a model, whose file has that structure. */
        static Inputs of(String structure, TemplateModel model) {
            return new Inputs(
                    List.of(structure, each(model, Inputs::urgent)),
                    each(model, (_, server) -> List.of(server.state(), server.address(), server.weight() > 0)));
        }

        private static List<?> urgent(ServiceModel service, ServerModel server) {
            return List.of(
                    server.name(),
                    server.host(),
                    server.fullWeight(),
                    service.primary() && server.up() ? server.address() : "");
        }

        private static List<?> each(TemplateModel model, BiFunction<ServiceModel, ServerModel, Object> input) {
            return model.services().stream()
                    .map(service -> service.servers().stream()
                            .map(server -> input.apply(service, server))
                            .toList())
                    .toList();
        }
    }

    private record Written(Inputs inputs, Instant at, boolean doubtful) {
        // A time in the future means that the clock was set back.
        boolean isWithin(Duration pause, Instant now) {
            return !at.isAfter(now) && now.isBefore(at.plus(pause));
        }
    }

    /** Returns true if it is too early to write the file with these inputs. */
    boolean waits(Path output, Inputs next, Instant now) {
        Written last = written.get(output);
        return last != null
                && last.inputs().urgent().equals(next.urgent())
                && last.isWithin(
                        last.doubtful()
                                ? LOADING
                                : last.inputs().states().equals(next.states()) ? FOR_WEIGHTS : FOR_STATES,
                        now);
    }

    /** Notes that the file was written and HAProxy told to reload. */
    void wrote(List<Path> outputs, Map<Path, Inputs> inputs, Instant now) {
        boolean doubtful = written.values().stream().anyMatch(last -> last.isWithin(LOADING, now));
        inputs.forEach((output, used) -> {
            if (outputs.contains(output)) {
                written.put(output, new Written(used, now, doubtful));
            }
        });
    }

    /** Returns true, once, when the file's last reload is to be repeated. */
    boolean repeats(Path output, Instant now) {
        Written last = written.get(output);
        if (last == null || !last.doubtful() || last.isWithin(LOADING, now)) {
            return false;
        }
        written.put(output, new Written(last.inputs(), now, false));
        return true;
    }

    boolean owesRepeat(Path output) {
        Written last = written.get(output);
        return last != null && last.doubtful();
    }

    void retain(Set<Path> outputs) {
        written.keySet().retainAll(outputs);
    }
}
