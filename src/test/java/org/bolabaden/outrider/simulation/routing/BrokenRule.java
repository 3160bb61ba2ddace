package org.bolabaden.outrider.simulation.routing;

/** Ends a run in which a rule was broken. */
final class BrokenRule extends RuntimeException {

    private static final long serialVersionUID = 1L;

    final RoutingRule rule;

    BrokenRule(RoutingRule rule, String how) {
        super(rule + ": " + how, null, false, false);
        this.rule = rule;
    }
}
