package org.bolabaden.outrider.features.fleet.docker;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.bolabaden.outrider.features.fleet.docker.ContainerStates.Requester;

/**
 * This node's containers, to be found by what their labels ask for. Immutable.
 *
 * @param all the oldest first
 * @param byText the positions in that list, by each request and each of their {@link Requester#singleRules}
 */
public record RequesterIndex(List<Requester> all, Map<String, List<Integer>> byText) {

    /** Indexes the containers, which are in the order of Docker's list. */
    static RequesterIndex of(List<Requester> newestFirst) {
        RequesterIndex index = new RequesterIndex(new ArrayList<>(), new HashMap<>());
        for (Requester next : newestFirst.reversed()) {

            Stream.concat(next.requests().stream(), next.singleRules().stream())
                    .forEach(text -> index.byText
                            .computeIfAbsent(text, _ -> new ArrayList<>())
                            .add(index.all.size()));
            index.all.add(next);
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
