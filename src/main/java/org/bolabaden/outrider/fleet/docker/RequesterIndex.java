package org.bolabaden.outrider.fleet.docker;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.bolabaden.outrider.config.registry.routes.CopyPolicy;
import org.bolabaden.outrider.fleet.docker.ContainerStates.Requester;

/**
 * This node's containers, to be found by what their labels ask for. Immutable.
 *
 * @param all the oldest first
 * @param byText the positions in that list, by each request and each rule of a {@code single} container
 */
public record RequesterIndex(List<Requester> all, Map<String, List<Integer>> byText) {

    /**
     * Indexes the containers in the order of Docker's list. A container without a label that has the data of an older one and asks for the same counts as a part of that one's project: the two are one copy, as in a blue/green update.
     */
    static RequesterIndex of(List<Requester> newestFirst) {
        RequesterIndex index = new RequesterIndex(new ArrayList<>(), new HashMap<>());
        for (Requester next : newestFirst.reversed()) {
            Requester entered = index.withAny(next.requests().stream())
                    .filter(older -> next.copyPolicy() == CopyPolicy.OWN_DATA
                            && older.data().isSameAs(next.data()))
                    .findFirst()
                    .map(older -> next.in(older.project()))
                    .orElse(next);
            Stream.concat(next.requests().stream(), next.singleRules().stream())
                    .forEach(text -> index.byText
                            .computeIfAbsent(text, _ -> new ArrayList<>())
                            .add(index.all.size()));
            index.all.add(entered);
        }
        return index;
    }

    /** Returns the containers that have one of these requests or rules, the oldest first. */
    Stream<Requester> withAny(Stream<String> texts) {
        return texts.flatMap(text -> byText.getOrDefault(text, List.of()).stream())
                .distinct()
                .sorted()
                .map(all::get);
    }
}
