package org.bolabaden.outrider.health.drain;

/** Thrown when an unforced drain would leave a service without a backend, or its primary could not be moved. */
public final class DrainRefusedException extends Exception {
    private static final long serialVersionUID = 1L;

    /** The message says what would be lost and what to do. */
    public DrainRefusedException(DrainTarget target, DrainImpact impact) {
        super("cannot drain " + target + ": " + impact + "; with "
                + (target instanceof DrainTarget.OfNode && impact.primaries().isEmpty()
                        ? "--accept-downtime these serve until they stop and the rest is drained, or with "
                        : "")
                + "--force it is drained anyway");
    }

    /** Creates the exception for a primary that should have been moved first, and was not; nothing is drained. */
    public DrainRefusedException(DrainTarget target, String why) {
        super("cannot drain " + target + ": " + why);
    }
}
