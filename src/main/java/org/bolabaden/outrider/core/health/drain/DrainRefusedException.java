package org.bolabaden.outrider.core.health.drain;

import java.util.EnumSet;
import java.util.List;
import org.bolabaden.outrider.support.observe.LowerCaseEnum;

/** Thrown when an unforced drain would leave a service without a backend, or its primary could not be moved. */
public final class DrainRefusedException extends Exception {
    private static final long serialVersionUID = 1L;

    private final EnumSet<Consent> consents = EnumSet.noneOf(Consent.class);

    /** A field of the request. {@code FORCE} answers a refusal alone, and the others answer it together. */
    public enum Consent implements LowerCaseEnum {
        MOVE_PRIMARY,
        ACCEPT_DOWNTIME,
        FORCE
    }

    /** The message says what would be lost and what to do. */
    public DrainRefusedException(DrainTarget target, DrainImpact impact) {
        this(
                target,
                impact,
                target instanceof DrainTarget.OfNode
                        && !impact.withoutPrimaries().isNothing(),
                !impact.primaries().isEmpty());
    }

    private DrainRefusedException(DrainTarget target, DrainImpact impact, boolean downtime, boolean primary) {
        this(
                target,
                impact + "; with "
                        + (downtime
                                ? "--accept-downtime these serve until they stop and the rest is drained, or with "
                                : "")
                        + "--force it is drained anyway"
                        + (primary ? ", and nothing can be written until another primary is promoted" : ""),
                Consent.FORCE);
        if (primary) {
            consents.add(Consent.MOVE_PRIMARY);
        }
        if (downtime) {
            consents.add(Consent.ACCEPT_DOWNTIME);
        }
    }

    public DrainRefusedException(DrainTarget target, String why, Consent... answers) {
        super("cannot drain " + target + ": " + why);
        consents.addAll(List.of(answers));
    }

    public List<String> consents() {
        return consents.stream().map(Consent::word).toList();
    }
}
