package org.bolabaden.outrider.core.config.running;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.IntSupplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bolabaden.outrider.core.config.Backend;
import org.bolabaden.outrider.core.config.Registry;
import org.bolabaden.outrider.core.config.values.BackendId;
import org.bolabaden.outrider.core.config.values.ServiceName;

/**
 * Tells a registry that has accidentally lost most of its content from one that was edited.
 *
 * <p>A truncated file, an include that no longer matches, or an unmounted directory still gives valid YAML. The sign of
 * such an accident is that more than half of the services, or of the backends, are gone and their number has fallen.
 * Renaming everything keeps the number and passes. Removing one of two is not more than half, and passes too.
 *
 * <p>Where labels make most services, the file has few, and an ordinary edit removes most of those. So a change of a
 * few services passes beside at least as many with labels. A file that loses many is still held, however many
 * containers run.
 */
public final class MassRemovalGuard {
    private static final int MAX_NAMED = 5;
    private static final int FEW_SERVICES = 3;

    private MassRemovalGuard() {}

    /**
     * The services and backends that a new registry would remove.
     *
     * @param services the services that would be gone
     * @param ofServices the number of services in force now
     * @param backends the backends that would be gone
     * @param ofBackends the number of backends in force now
     */
    public record Loss(List<ServiceName> services, int ofServices, List<BackendId> backends, int ofBackends) {
        public Loss {
            services = List.copyOf(services);
            backends = List.copyOf(backends);
        }

        /** Returns a text such as {@code 2 of 3 services (mail, redis-main) and 5 of 8 backends (mail/node1:25, …)}. */
        @Override
        public String toString() {
            return some(services, ofServices, "services") + " and " + some(backends, ofBackends, "backends");
        }

        private static String some(List<?> gone, int of, String noun) {
            String names = gone.stream().limit(MAX_NAMED).map(Object::toString).collect(Collectors.joining(", "));
            String more = gone.size() > MAX_NAMED ? ", …" : "";
            return gone.size() + " of " + of + " " + noun + (gone.isEmpty() ? "" : " (" + names + more + ")");
        }
    }

    /** Returns the loss if it is too large to be intended, or empty if the change may take effect. */
    public static Optional<Loss> suspect(Registry before, Registry after) {
        Set<BackendId> had = ids(before);
        Set<BackendId> has = ids(after);
        List<ServiceName> services =
                gone(before.services().keySet(), after.services().keySet());
        List<BackendId> backends = gone(had, has);
        boolean suspicious =
                tooMany(services, before.services().size(), after.services().size())
                        || tooMany(backends, had.size(), has.size());
        return suspicious
                ? Optional.of(new Loss(services, before.services().size(), backends, had.size()))
                : Optional.empty();
    }

    /**
     * Judges the change on a node that may have services from labels too.
     *
     * @param labelled counts those, and is called only if the result depends on it
     */
    public static Optional<Loss> suspect(Registry before, Registry after, IntSupplier labelled) {
        boolean emptied = after.nodes().isEmpty() && !before.nodes().isEmpty();
        return suspect(before, after).filter(loss -> {
            long touched = Stream.concat(
                            loss.services().stream(), loss.backends().stream().map(BackendId::service))
                    .distinct()
                    .count();
            return emptied || touched > FEW_SERVICES || touched > labelled.getAsInt();
        });
    }

    private static boolean tooMany(List<?> gone, int before, int after) {
        return after < before && gone.size() * 2 > before;
    }

    private static <T> List<T> gone(Set<T> before, Set<T> after) {
        return before.stream().filter(one -> !after.contains(one)).toList();
    }

    private static Set<BackendId> ids(Registry registry) {
        return registry.backends().stream().map(Backend::id).collect(Collectors.toCollection(LinkedHashSet::new));
    }
}
