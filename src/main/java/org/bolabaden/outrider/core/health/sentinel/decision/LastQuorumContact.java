package org.bolabaden.outrider.core.health.sentinel.decision;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.bolabaden.outrider.core.health.sentinel.replies.SentinelId;

/**
 * When this node last heard so many Sentinels that the rest could not elect a primary without them. Of three Sentinels
 * that takes two, of two only one. Pure.
 *
 * @param responses when each counted Sentinel answered last
 */
record LastQuorumContact(Map<SentinelId, Instant> responses, Instant last) {
    LastQuorumContact {
        responses = Map.copyOf(responses);
    }

    static LastQuorumContact at(Instant now) {
        return new LastQuorumContact(Map.of(), now);
    }

    LastQuorumContact after(SentinelObservation.Viewed viewed, SentinelQuorum quorum) {
        Map<SentinelId, Instant> next = new HashMap<>(responses);
        next.put(viewed.sentinel(), viewed.at());
        next.keySet().retainAll(quorum.members());
        List<Instant> newestFirst = new ArrayList<>(next.values());
        newestFirst.sort(Comparator.reverseOrder());
        int tooFew = Math.max(0, quorum.size() - quorum.majority());
        Instant enough = tooFew < newestFirst.size() ? newestFirst.get(tooFew) : last;
        return new LastQuorumContact(next, enough.isAfter(last) ? enough : last);
    }
}
