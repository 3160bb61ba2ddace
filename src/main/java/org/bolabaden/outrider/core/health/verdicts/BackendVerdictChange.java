package org.bolabaden.outrider.core.health.verdicts;

import org.bolabaden.outrider.core.config.Backend;

/**
 * A change of a backend's verdict or address.
 *
 * @param before the previous verdict
 * @param after the new verdict
 */
public record BackendVerdictChange(Backend backend, BackendVerdict before, BackendVerdict after) {}
