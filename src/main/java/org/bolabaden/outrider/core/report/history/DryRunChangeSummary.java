package org.bolabaden.outrider.core.report.history;

import io.quarkus.runtime.annotations.RegisterForReflection;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.ToLongFunction;
import org.bolabaden.outrider.core.haproxy.sync.WithheldChange.WithheldAction;
import org.bolabaden.outrider.core.haproxy.traffic.Observation;
import org.bolabaden.outrider.core.haproxy.traffic.Observation.Finding;

/**
 * One kind of change that Outrider would have made to one server, summed over a period. Pure.
 *
 * <p>A dry run moves no request, so it cannot measure either the gain or the risk. Both name what HAProxy counted
 * meanwhile, as the most that the change could have spared or moved.
 *
 * @param server {@code backend/server}
 * @param change what Outrider would have done, how often and for how long
 * @param why the reason for the newest of these changes
 */
@RegisterForReflection
public record DryRunChangeSummary(
        String server, WithheldAction action, String change, String why, String gain, String risk) {
    /** Sums up observations of one server that have the same action and kind, the newest first. */
    static DryRunChangeSummary of(List<Observation> alike) {
        Observation newest = alike.getFirst();
        WithheldAction action = newest.action().orElseThrow();
        return new DryRunChangeSummary(
                newest.server(), action, change(action, alike), newest.why(), gain(action, alike), risk(action, alike));
    }

    private static String change(WithheldAction action, List<Observation> alike) {
        String server = alike.getFirst().server();
        String verb = switch (action) {
            case MARK_DOWN -> "marked " + server + " down";
            case WEIGHTS -> "lowered the weight of " + server + lowest(alike);
            case EJECT -> "ejected " + server;
            case NOT_PRIMARY -> "kept clients from " + server;
            case DRAIN -> "drained " + server;
        };
        String seconds = String.format(
                Locale.ROOT,
                "%.1f s",
                alike.stream().mapToDouble(Observation::seconds).sum());
        return "Outrider would have " + verb
                + (alike.getFirst().kind() == Finding.OUTAGE
                        ? " " + seconds + " before HAProxy did"
                        : " for " + seconds)
                + (alike.size() > 1 ? ", in total over " + alike.size() + " times" : "");
    }

    private static String lowest(List<Observation> alike) {
        return alike.stream()
                .flatMap(observation -> observation.weights().stream())
                .reduce((first, next) -> next.isBelow(first) ? next : first)
                .map(weights -> " to as little as " + weights.text())
                .orElse("");
    }

    private static String gain(WithheldAction action, List<Observation> alike) {
        long requests = sum(alike, Observation::requests);
        long failed = sum(alike, Observation::failed);
        long retries = sum(alike, Observation::retries);
        if (requests + failed + retries == 0) {
            return "none, because no request went to this server";
        }
        if (action == WithheldAction.NOT_PRIMARY) {
            return count(requests, "connection") + " would not have reached a server that is not the confirmed primary";
        }
        if (alike.getFirst().isForLatency()) {
            return "up to " + count(requests, "request") + " would have gone to a faster server";
        }
        if (failed + retries == 0) {
            return "none so far: HAProxy counted no failure or retry in " + count(requests, "request");
        }
        return "up to " + count(failed, "failed request") + " and " + retries + (retries == 1 ? " retry" : " retries")
                + " would have been avoided";
    }

    private static String risk(WithheldAction action, List<Observation> alike) {
        if (alike.getFirst().kind() == Finding.OUTAGE) {
            return "low, because HAProxy took the server out too";
        }
        if (action == WithheldAction.NOT_PRIMARY) {
            return "its open connections would have been closed, although HAProxy kept the server in";
        }
        return action == WithheldAction.WEIGHTS
                ? addedLoad(alike)
                : "HAProxy kept the server in; " + addedLoad(alike)
                        + ", and a client with a session on this server would have lost it";
    }

    private static String addedLoad(List<Observation> alike) {
        long moved = sum(alike, Observation::requests);
        // An earlier release did not count the other servers' requests.
        long others = alike.stream().map(Observation::othersRequests).allMatch(Optional::isPresent)
                ? sum(alike, observation -> observation.othersRequests().orElseThrow())
                : 0;
        if (moved == 0) {
            return "the other servers would have had to take its requests";
        }
        return "the other servers would have had up to " + count(moved, "more request")
                + (others > 0 ? " (+" + Math.round(100.0 * moved / others) + " %)" : "");
    }

    private static long sum(List<Observation> alike, ToLongFunction<Observation> figure) {
        return alike.stream().mapToLong(figure).sum();
    }

    private static String count(long number, String noun) {
        return number + " " + noun + (number == 1 ? "" : "s");
    }
}
