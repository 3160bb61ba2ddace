package org.bolabaden.outrider.features.fleet.docker;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * What the {@link DockerFilter} keeps from Traefik. Immutable.
 *
 * <p>A refused container is listed by its name, so that it stays refused if it is recreated while Outrider is stopped.
 * It is listed by its id too, because Compose renames it in an update, and labels fit only the container that they were
 * made for.
 *
 * @param entries those of the filter's map, whose keys are explained in the filter's haproxy.cfg
 */
public record RefusedContainers(Map<String, String> entries) {
    /** The state in which Traefik sees all containers as they are. */
    public static final RefusedContainers NONE = new RefusedContainers(Map.of());

    private static final String HIDDEN = "hidden";
    private static final String HEALTHY = ":healthy:";

    public RefusedContainers {
        entries = Collections.unmodifiableMap(new TreeMap<>(entries));
    }

    /**
     * Lists these containers.
     *
     * @param refused each with the JSON of the labels that replace its own; without one Traefik does not see it at all
     */
    public static RefusedContainers of(List<Map.Entry<ListedContainer, Optional<String>>> refused) {
        Map<String, String> entries = new TreeMap<>();
        refused.forEach(one -> {
            entries.put(nameOf(one.getKey()), HIDDEN);
            entries.put(one.getKey().id(), one.getValue().orElse(HIDDEN));
        });
        return new RefusedContainers(entries);
    }

    /** Returns a copy with which Traefik takes these containers for healthy while Docker calls them starting. */
    public RefusedContainers withHealthy(Set<String> ids) {
        Map<String, String> all = new TreeMap<>(entries);
        ids.forEach(id -> all.put(HEALTHY + id, "yes"));
        return new RefusedContainers(all);
    }

    static RefusedContainers parse(String text) {
        return new RefusedContainers(text.lines()
                .map(line -> line.split(" ", 2))
                .filter(words -> words.length == 2 && !words[0].startsWith(":"))
                .collect(Collectors.toMap(words -> words[0], words -> words[1], (first, _) -> first)));
    }

    List<String> lines() {
        return entries.entrySet().stream()
                .map(entry -> entry.getKey() + " " + entry.getValue() + "\n")
                .toList();
    }

    public boolean has(ListedContainer container) {
        return entries.containsKey(nameOf(container)) || entries.containsKey(container.id());
    }

    public boolean hasNameOf(Container container) {
        return entries.containsKey("/" + container.place());
    }

    /** Returns true if Traefik sees the container in the same way with either list. */
    public boolean treatsAlike(RefusedContainers other, ListedContainer container) {
        return has(container) == other.has(container)
                && (!entries.containsKey(HEALTHY + container.id())
                        || other.entries.containsKey(HEALTHY + container.id()))
                && entries.getOrDefault(container.id(), HIDDEN)
                        .equals(other.entries.getOrDefault(container.id(), HIDDEN));
    }

    private static String nameOf(ListedContainer container) {
        return "/" + container.name();
    }
}
