package org.bolabaden.outrider.core.health.verdicts;

import java.time.Instant;

/**
 * The suspicion that this node seems to be cut off from all others.
 *
 * @param since when the last other host fell silent
 * @param reason one line for operators that names the hosts that did not answer
 */
public record SuspectedPartition(Instant since, String reason) {}
