package org.bolabaden.outrider.core.health.drain;

import java.time.Instant;
import org.bolabaden.outrider.core.config.values.NodeName;

/**
 * Identifies one drain. A later drain of the same target has another id.
 *
 * @param target what is drained
 * @param by the node on which it was made
 * @param since when it began, by that node's clock
 */
public record DrainId(DrainTarget target, NodeName by, Instant since) {}
