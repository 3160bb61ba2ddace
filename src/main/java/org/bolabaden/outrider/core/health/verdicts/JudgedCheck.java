package org.bolabaden.outrider.core.health.verdicts;

import java.util.Optional;
import org.bolabaden.outrider.core.health.probe.ProbeResult;

/** A change of a verdict, with the check that the backend had last. */
public record JudgedCheck(BackendVerdictChange change, Optional<ProbeResult> last) {}
