package org.bolabaden.outrider.core.health.verdicts;

import org.bolabaden.outrider.support.observe.LowerCaseEnum;

/** The rules that can decide a verdict. Their names are public: the API and {@code explain} show them. */
public enum HealthVerdictReason implements LowerCaseEnum {
    /** A backend gets no traffic before its first check, and that check decides at once. */
    FIRST_CHECK,
    /** Enough checks in a row failed to take the backend out. */
    FALL,
    /** Enough checks in a row passed to bring the backend back. */
    RISE,
    /** The backend flaps: see {@link FlapPenalty}. */
    FLAP,
    /** The backend's checks time out, but it is alive: see {@link BusyBackendDetector}. */
    BUSY,
    /** One passed check brought the backend back, because its peers are busy. */
    NEEDED,
    /** No other host answers either, so the previous verdict stays: see {@link TimeoutStreak}. */
    ISOLATION,
    /**
     * The verdict concerns a backend that serves or did serve, but whose health check has never passed and so may be
     * misconfigured: see {@link NeverPassedCheckPolicy}.
     */
    NEVER_PASSED,
    /** The backend's node reports that it has no container for it. */
    ABSENT,
    /** The backend was serving when this process started. */
    ADOPTED,
    /** The verdict was not made on this node: it is an assumption, or another node's report. */
    TOLD
}
