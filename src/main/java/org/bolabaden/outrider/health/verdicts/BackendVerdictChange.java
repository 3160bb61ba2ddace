package org.bolabaden.outrider.health.verdicts;

import org.bolabaden.outrider.config.registry.Backend;

/**
 * A change of a backend's verdict or address.
 *
 * @param before the previous verdict
 * @param after the new verdict
 */
public record BackendVerdictChange(Backend backend, BackendVerdict before, BackendVerdict after) {}
