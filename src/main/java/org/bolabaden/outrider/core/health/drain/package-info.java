/**
 * The nodes, services and backends that operators have drained. In come operators' requests and the other nodes'
 * drains. Out goes an immutable set of {@link org.bolabaden.outrider.core.health.drain.Drains} for the plan. The rules are
 * pure; {@link org.bolabaden.outrider.core.health.drain.DrainManager} has the clock and the file. Nothing here decides which
 * backends serve instead.
 */
@NullMarked
package org.bolabaden.outrider.core.health.drain;

import org.jspecify.annotations.NullMarked;
