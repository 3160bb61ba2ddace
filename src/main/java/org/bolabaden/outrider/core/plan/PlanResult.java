package org.bolabaden.outrider.core.plan;

import java.time.Instant;
import java.util.Optional;

/**
 * The result of planning.
 *
 * @param plan the desired state
 * @param carryOver the state to carry over to the next plan
 * @param again when time alone could call for another plan; empty if never
 */
public record PlanResult(Plan plan, PlannerCarryOverState carryOver, Optional<Instant> again) {}
