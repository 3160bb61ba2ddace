package org.bolabaden.outrider.core.health.drain;

import io.quarkus.runtime.annotations.RegisterForReflection;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.bolabaden.outrider.core.config.values.NodeName;
import org.bolabaden.outrider.core.config.values.ServiceName;
import org.bolabaden.outrider.support.json.JsonRecord;

/**
 * The holds in a node's report to its peers. They stand apart from the drains, for which an earlier release would close
 * the site.
 *
 * @param heard the ids of the other nodes' holds that this node knows
 */
@RegisterForReflection(ignoreNested = false)
public record SiteHoldsJson(List<Own> own, List<String> heard) implements JsonRecord {
    private static final int MAX_ENTRIES = 1_000;

    /** A hold of the reporting node. */
    public record Own(String id, List<String> locked, List<String> held) implements JsonRecord {}

    /** Returns the holds of a report; empty for that of an earlier release. */
    public static Optional<SiteHoldsJson> of(LocalDrains node) {
        return node.knownHolds()
                .map(heard -> new SiteHoldsJson(
                        node.drains().holds().stream()
                                .map(hold -> new Own(hold.id(), texts(hold.locked()), texts(hold.held())))
                                .toList(),
                        heard.stream().sorted().toList()));
    }

    private static List<String> texts(List<ServiceName> names) {
        return names.stream().map(ServiceName::value).toList();
    }

    /**
     * Returns the node's drains with these holds.
     *
     * @throws IllegalArgumentException if a service's name is invalid
     */
    public LocalDrains addedTo(LocalDrains drains, NodeName author) {
        return drains.withHolds(
                own.stream()
                        .limit(MAX_ENTRIES)
                        .map(hold -> SiteHold.locking(hold.id(), author, names(hold.locked()), names(hold.held())))
                        .toList(),
                heard.stream().limit(MAX_ENTRIES).collect(Collectors.toSet()));
    }

    private static List<ServiceName> names(List<String> texts) {
        return texts.stream().limit(MAX_ENTRIES).map(ServiceName::new).toList();
    }
}
