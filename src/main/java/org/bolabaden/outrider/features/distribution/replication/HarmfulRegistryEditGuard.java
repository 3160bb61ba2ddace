package org.bolabaden.outrider.features.distribution.replication;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.bolabaden.outrider.core.config.Backend;
import org.bolabaden.outrider.core.config.KnownNodes;
import org.bolabaden.outrider.core.config.Registry;
import org.bolabaden.outrider.core.config.RegistryVersion;
import org.bolabaden.outrider.core.config.running.NodeListChangeGuard;
import org.bolabaden.outrider.core.config.running.RegistryChangeGuard;
import org.bolabaden.outrider.core.config.running.SuspiciousRegistryChange;
import org.bolabaden.outrider.core.config.settings.NodeSettings;
import org.bolabaden.outrider.core.config.values.BackendId;
import org.bolabaden.outrider.core.config.values.NodeName;

/**
 * Holds the changes of this node's files that would harm the fleet. With {@code method: peers} they would reach all
 * nodes, so it then also holds a change that drops this node, and an old file that takes something away.
 *
 * @param byPeers whether distribution.yaml has {@code method: peers}
 */
public record HarmfulRegistryEditGuard(
        LocalRegistryVersion localVersion, BooleanSupplier byPeers, Supplier<KnownNodes> known)
        implements RegistryChangeGuard {

    @Override
    public Optional<SuspiciousRegistryChange> suspect(
            NodeSettings settings, Registry before, Registry after, boolean fresh) {
        NodeListChangeGuard guard = new NodeListChangeGuard(known.get(), before, after);
        if (!byPeers.getAsBoolean()) {
            return guard.suspect();
        }
        // The saved version was judged where it was made, or when it was fetched.
        if (localVersion.current().map(RegistryVersion::hash).equals(Optional.of(after.version()))) {
            return Optional.empty();
        }
        return guard.suspect()
                .or(() -> dropsSelf(guard, before.nameOf(settings.node())))
                .or(() -> oldFile(guard, fresh));
    }

    private static Optional<SuspiciousRegistryChange> dropsSelf(NodeListChangeGuard guard, NodeName self) {
        return guard.known().isFleet() && guard.dropped().contains(self)
                ? Optional.of(new SuspiciousRegistryChange("removes this node", "it lacks this node, " + self))
                : Optional.empty();
    }

    private Optional<SuspiciousRegistryChange> oldFile(NodeListChangeGuard guard, boolean fresh) {
        return localVersion
                .ancestry()
                .ancestorWith(guard.after().version())
                .flatMap(old -> harm(guard, old, fresh))
                .map(harm -> new SuspiciousRegistryChange(
                        "brings an old services.yaml back", "these files match an earlier version, and they " + harm));
    }

    /** Returns what going back to an earlier version would undo. A correction of the node list undoes none of these. */
    private Optional<String> harm(NodeListChangeGuard guard, RegistryVersion old, boolean fresh) {
        List<NodeName> dropped = guard.dropped();
        if (!dropped.isEmpty()) {
            return Optional.of("lack " + NodeListChangeGuard.named(dropped));
        }
        boolean beforeCommand = localVersion
                .ancestry()
                .commanded()
                .filter(command -> command.replaces(old))
                .isPresent();
        if (beforeCommand && !guard.before().nodes().equals(guard.after().nodes())) {
            return Optional.of("would undo what an 'outrider node' command has changed since that version");
        }
        return fresh && isParent(old, guard.before()) ? Optional.empty() : lacking(guard.before(), guard.after());
    }

    private boolean isParent(RegistryVersion old, Registry running) {
        return localVersion.ancestry().ancestors().stream()
                .filter(one -> !one.hash().equals(running.version()))
                .findFirst()
                .equals(Optional.of(old));
    }

    /** Returns the words for the first service or backend that {@code after} lacks. */
    static Optional<String> lacking(Registry before, Registry after) {
        Set<BackendId> kept = after.backends().stream().map(Backend::id).collect(Collectors.toSet());
        return before.services().keySet().stream()
                .filter(service -> !after.services().containsKey(service))
                .map(service -> "lack the service " + service)
                .findFirst()
                .or(() -> before.backends().stream()
                        .map(Backend::id)
                        .filter(backend -> !kept.contains(backend))
                        .map(backend -> "lack the backend " + backend)
                        .findFirst());
    }
}
