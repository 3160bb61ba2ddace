package org.bolabaden.outrider.core.haproxy.sync;

import java.util.Optional;
import org.bolabaden.outrider.core.haproxy.desired.RecognizableWeightScaler;
import org.bolabaden.outrider.core.haproxy.socket.RuntimeApiCommand;
import org.bolabaden.outrider.core.haproxy.socket.ServerState;

/**
 * All that Outrider remembers of one of HAProxy's servers. Only {@link ServerTransitions} changes it. Immutable.
 *
 * @param override our changes, which are the only ones that we undo. It is the only part that is stored
 * @param outage present while only Outrider has the server down
 */
record ServerRecord(
        Standing standing,
        OutriderServerOverride override,
        Hold hold,
        Optional<Outage> outage,
        Overrules overrules,
        OwnCheck check,
        Traces traces) {
    static final ServerRecord NONE = new ServerRecord(
            new Standing.Plain(),
            OutriderServerOverride.NONE,
            Hold.NONE,
            Optional.empty(),
            Overrules.NONE,
            OwnCheck.NONE,
            Traces.NONE);

    ServerRecord with(Standing next) {
        return new ServerRecord(next, override, hold, outage, overrules, check, traces);
    }

    ServerRecord with(OutriderServerOverride next) {
        return new ServerRecord(
                standing,
                next.isNothing() ? OutriderServerOverride.NONE : next,
                hold,
                outage,
                overrules,
                check,
                traces);
    }

    ServerRecord with(Hold next) {
        return new ServerRecord(standing, override, next, outage, overrules, check, traces);
    }

    ServerRecord with(Optional<Outage> next) {
        return new ServerRecord(standing, override, hold, next, overrules, check, traces);
    }

    ServerRecord with(Overrules next) {
        return new ServerRecord(standing, override, hold, outage, next, check, traces);
    }

    ServerRecord with(OwnCheck next) {
        return new ServerRecord(standing, override, hold, outage, overrules, next, traces);
    }

    ServerRecord with(Traces next) {
        return new ServerRecord(standing, override, hold, outage, overrules, check, next);
    }

    /** Returns true if we have changed the server, and its backend is hand-written. */
    boolean isChangedInUsersBackend() {
        return !override.owner().isEmpty();
    }

    /** A script that has saved our mark, and sets it again later, means the full weight by it. */
    boolean hasOurWeight(ServerState now) {
        return override.weight().equals(Optional.of(now.weight())) || RecognizableWeightScaler.isMarked(now);
    }

    /** Returns true if the weight is neither the file's nor ours. An agent-check keeps setting the weight itself. */
    boolean hasForeignWeight(ServerState now) {
        return now.agentConfigured() || (now.weight() != now.initialWeight() && !hasOurWeight(now));
    }

    /** Returns true if the server need not wait for its {@code rise}. */
    boolean maySkipItsRise() {
        return outage.filter(Outage::over).isPresent();
    }

    /** Returns true if HAProxy would refuse the command, or if it would undo one of the operator's. */
    boolean forbids(RuntimeApiCommand command) {
        return switch (command) {
            case RuntimeApiCommand.HealthDown _ -> check.tracks() || standing.isBroughtBack();
            case RuntimeApiCommand.HealthUp _ -> check.tracks();
            case RuntimeApiCommand.SetAddress _ -> overrules.moved();
            default -> false;
        };
    }
}
