package org.bolabaden.outrider.core.haproxy.desired;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.bolabaden.outrider.core.config.values.Weight;
import org.bolabaden.outrider.core.haproxy.socket.ServerRef;
import org.bolabaden.outrider.core.haproxy.socket.ServerState;

/**
 * Scales the weights of a hand-written pool so that they can be told from an operator's without any record. Pure.
 *
 * <p>The highest weight becomes a <em>mark</em> that people do not write, and no other is a round number, which they do
 * write. So a pool shows by itself that Outrider has weighted it, also after a crash, or after HAProxy has loaded an
 * old {@code server-state-file}. Scaling also makes room below HAProxy's default weight of 1.
 */
public final class RecognizableWeightScaler {
    // The first keeps weights close to percentages. The others are for files that have higher weights, or the first
    // mark itself.
    private static final List<Integer> MARKS = List.of(101, 251, 253);

    private RecognizableWeightScaler() {}

    /** Returns true if the server has a weight that only Outrider sets. */
    public static boolean isMarked(ServerState server) {
        return server.weight() != server.initialWeight() && isMark(server.weight());
    }

    public static boolean isMark(int weight) {
        return MARKS.contains(weight);
    }

    /**
     * Returns true for the weights that scaling avoids: 0, 10, 15, 20 and so on. A step away from 5 would change a
     * share too much.
     */
    public static boolean isRound(int weight) {
        return weight % 5 == 0 && weight != 5;
    }

    /** Returns weights in the proportions of the given ones, which are all above 0. */
    static Map<ServerRef, Weight> of(Map<ServerState, Double> desired) {
        double highest = desired.values().stream().max(Double::compare).orElseThrow();
        int mark =
                mark(desired.keySet().stream().map(ServerState::initialWeight).toList(), highest);
        Map<ServerRef, Weight> scaled = new HashMap<>();
        desired.forEach((server, weight) -> scaled.put(server.ref(), nearest(mark * weight / highest)));
        return scaled;
    }

    private static int mark(List<Integer> written, double highest) {
        return MARKS.stream()
                .skip(highest > MARKS.getFirst() ? 1 : 0)
                .filter(mark -> !written.contains(mark))
                .findFirst()
                .orElse(MARKS.getLast());
    }

    private static Weight nearest(double exact) {
        int weight = (int) Math.max(1, Math.round(exact));
        return new Weight(isRound(weight) ? weight + (exact < weight ? -1 : 1) : weight);
    }
}
