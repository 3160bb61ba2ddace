package org.bolabaden.outrider.core.haproxy.desired;

import static org.bolabaden.outrider.core.config.BackendAction.EJECT;
import static org.bolabaden.outrider.core.config.BackendAction.MARK_DOWN;
import static org.bolabaden.outrider.core.config.BackendAction.WEIGHTS;

import java.util.Set;
import org.bolabaden.outrider.core.config.BackendAction;

/**
 * A property of a backend that stands against some of Outrider's actions.
 *
 * @param reason names the setting, and continues a sentence after "because"
 */
public record ActionLimit(Kind kind, String reason) {
    /**
     * Which actions a limit forbids. An ejection needs weights, because a suspect is first tried with a small share.
     */
    @SuppressWarnings("ImmutableEnumChecker") // The sets are immutable.
    enum Kind {
        /** An operator has overruled a health check or a state. */
        OVERRULED(Set.of(), Set.of(MARK_DOWN, WEIGHTS, EJECT)),
        /** Clients have state at their server, or Outrider cannot tell what the backend does. */
        UNSAFE(Set.of(MARK_DOWN, WEIGHTS, EJECT), Set.of()),
        /** HAProxy counts no responses, or the servers are not equals that could be compared. */
        INCOMPARABLE(Set.of(), Set.of(WEIGHTS, EJECT)),
        /** A removal does more than to spread new clients over equal servers, or rests on the wrong evidence. */
        UNSAFE_REMOVAL(Set.of(MARK_DOWN, EJECT), Set.of()),
        /** HAProxy refuses to set the servers' health. */
        NO_REMOVAL(Set.of(), Set.of(MARK_DOWN, EJECT)),
        /** Something else sets the weights again and again. */
        CONTESTED_WEIGHTS(Set.of(WEIGHTS, EJECT), Set.of()),
        /** The weights are not Outrider's to set, or the algorithm does not spread clients by them. */
        FIXED_WEIGHTS(Set.of(EJECT), Set.of(WEIGHTS)),
        /** Under {@code leastconn}, a server with a small share cannot be made to rest. */
        NO_RESTS(Set.of(), Set.of());

        private final Set<BackendAction> unlessOptedIn;
        private final Set<BackendAction> always;

        Kind(Set<BackendAction> unlessOptedIn, Set<BackendAction> always) {
            this.unlessOptedIn = unlessOptedIn;
            this.always = always;
        }
    }

    boolean forbids(BackendAction action, boolean optedIn) {
        return kind.always.contains(action) || (!optedIn && kind.unlessOptedIn.contains(action));
    }
}
