/**
 * Finds the primary of each Redis service. In come each Sentinel's views, votes and events, and each Redis server's
 * response to ROLE. Out goes one {@link org.bolabaden.outrider.core.health.sentinel.decision.Primary} for each service: the
 * backend that may get sessions, or none. The decision ({@code FailoverRules}, {@code SentinelPrimaryState}) is pure;
 * the classes around it hold the connections. The package never offers two primaries, nor one that a later epoch has
 * replaced.
 */
@NullMarked
package org.bolabaden.outrider.core.health.sentinel;

import org.jspecify.annotations.NullMarked;
