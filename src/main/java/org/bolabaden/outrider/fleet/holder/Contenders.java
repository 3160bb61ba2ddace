package org.bolabaden.outrider.fleet.holder;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bolabaden.outrider.config.registry.Copies;
import org.bolabaden.outrider.config.registry.NodeName;

/**
 * The containers of all nodes that ask for places, and how far this node knows its own.
 *
 * @param byPlace each list has the oldest first
 * @param listed the nodes that services.yaml gives a host to, in its order
 * @param dockerRead false until Docker has answered this process, if it is asked
 * @param traefikRead false until Traefik has answered this process
 */
public record Contenders(
        Map<Place, List<Contender>> byPlace,
        Map<Place, List<NodeName>> listed,
        boolean dockerRead,
        boolean traefikRead) {
    public static Map<Place, List<Contender>> grouped(Stream<Contender> all) {
        return all.sorted(Contender.OLDEST_FIRST)
                .collect(Collectors.groupingBy(Contender::place, TreeMap::new, Collectors.toList()));
    }

    Stream<Contender> at(Place place) {
        return byPlace.getOrDefault(place, List.of()).stream();
    }

    List<NodeName> listedFor(Place place) {
        return listed.getOrDefault(place, List.of());
    }

    /** Returns true if this process has seen which of its node's containers ask for the place. */
    boolean knowsOwn(Place place) {
        return dockerRead && (traefikRead || place.isByOwnLabel());
    }

    /** Returns what the same container asks for at other places. */
    Stream<Contender> siblings(Contender own) {
        return own.container().isEmpty()
                ? Stream.empty()
                : byPlace.values().stream()
                        .flatMap(List::stream)
                        .filter(other -> other.container().equals(own.container())
                                && !other.place().equals(own.place()));
    }

    /** Returns the holder's container and its copies on other nodes. */
    Stream<Contender> copiesOf(Holder holder) {
        return at(holder.place()).filter(holder::hasCopy);
    }

    /** Returns the strictest word that the holder has had, or that a running copy has. */
    Copies word(Holder holder) {
        return Copies.strictest(copiesOf(holder).filter(Contender::runs).map(Contender::copies))
                .stricter(holder.copies());
    }
}
