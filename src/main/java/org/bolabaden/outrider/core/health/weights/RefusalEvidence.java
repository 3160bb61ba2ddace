package org.bolabaden.outrider.core.health.weights;

/**
 * Cumulative sums (CUSUM) of the evidence that a shift of load has raised the receivers' refusals. Each is a logarithm
 * of the odds against chance.
 *
 * <p>One sum looks for a slight rise, which shows soon where refusals are rare. Among many 404s it would take many
 * seconds, so the other looks for a steep rise. A limit is mostly met as the shift begins, so that sum needs less
 * certainty then. It pays for this by undoing some harmless shifts in a pool with many 4xx. Clients cause 4xx at will,
 * but seldom 5xx, so one early window of those can suffice.
 */
final class RefusalEvidence {
    private static final double CERTAINTY = 12;
    // Few requests give chance few tries, and would take minutes to bring that much evidence.
    private static final double MIN_CERTAINTY = 7;
    private static final double EARLY_CERTAINTY = 2.5;
    private static final double EARLY_REQUESTS = 200;
    private static final double STEEP_RISE = 0.12;
    // A few 404s in a row are no steep rise, however rare they have been.
    private static final double MIN_USUAL = 0.06;

    private static final double MIN_USUAL_ERRORS = 0.01;
    private static final double SUDDEN_ERRORS = 3;

    private final boolean serverErrors;
    private double slight;
    private double steep;
    private double requests;

    /** Creates the sums for the responses of 5xx alone, or for those of 4xx too. */
    RefusalEvidence(boolean serverErrors) {
        this.serverErrors = serverErrors;
    }

    /** Weighs one window of responses, and returns true if chance no longer explains them. */
    boolean proves(RefusalCounts window, double expectedShare) {
        requests += window.requests();
        double rise = 0.005 + 0.1 * Math.sqrt(expectedShare * (1 - expectedShare));
        slight = add(slight, odds(window, expectedShare, rise), CERTAINTY, 0.5);
        double early = Math.min(CERTAINTY, EARLY_CERTAINTY + 3 * Math.log1p(requests / EARLY_REQUESTS));
        boolean wary = serverErrors && requests <= EARLY_REQUESTS;
        double usual = Math.max(wary ? MIN_USUAL_ERRORS : MIN_USUAL, expectedShare);
        double maxPart = wary && window.refused() >= SUDDEN_ERRORS ? 1 : 0.7;
        steep = add(steep, odds(window, usual, STEEP_RISE * (1 - usual)), early, maxPart);
        return steep >= early || slight >= Math.min(CERTAINTY, MIN_CERTAINTY + Math.log(window.requests()));
    }

    private static double add(double sum, double odds, double certainty, double maxPart) {
        return Math.max(0, sum + Math.clamp(odds, -certainty / 4, maxPart * certainty));
    }

    /** Returns the logarithm of the odds that the usual share of refusals has risen by so much. */
    static double odds(RefusalCounts counts, double usual, double rise) {
        return counts.refused() * Math.log1p(rise / usual)
                + (counts.requests() - counts.refused()) * Math.log1p(-rise / (1 - usual));
    }

    /** Returns true if the latest responses have had more refusals than expected. */
    boolean isGrowing() {
        return slight > 0 || steep > 0;
    }
}
