package org.bolabaden.outrider.health.weights;

import org.bolabaden.outrider.config.registry.values.Percent;

/**
 * The part of its weight that a server keeps.
 *
 * @param why the evidence, such as {@code slow: 260 ms, the others 52 ms}
 */
public record WeightShare(Percent percent, String why) {}
