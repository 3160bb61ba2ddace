/**
 * The package that all stages report to: the event log (one JSON line each, for Loki), the recent events in memory, and
 * the metrics. It imports none of the stages; they import it.
 */
@NullMarked
package org.bolabaden.outrider.support.observe;

import org.jspecify.annotations.NullMarked;
