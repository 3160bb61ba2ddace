package org.bolabaden.outrider.health;

import org.bolabaden.outrider.observe.Worded;

/** The rules that make verdicts. The word is the contract's: API, {@code explain}. */
public enum DecidingRule implements Worded {
    /** Nothing gets traffic before its first check, and that one decides at once. */
    FIRST_CHECK,
    /** So many checks in a row failed. */
    FALL,
    /** So many checks in a row passed. */
    RISE,
    /** It comes and goes: {@link BackendHealth.FlapPenalty}. */
    FLAP,
    /** Nothing answers any more, so what was held before stays: {@link TimeoutStreak}. */
    ISOLATION,
    /** It serves, or did, and this check has never passed: {@link FailureWeight}. */
    NEVER_PASSED,
    /** Its node has no container of it, and says so. */
    ABSENT,
    /** It was serving when this process started. */
    ADOPTED,
    /** Not judged here: an assumption, or another sidecar's word. */
    TOLD
}
