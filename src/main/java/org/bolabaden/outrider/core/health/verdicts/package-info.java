/**
 * The third stage: judging. In come the results of checks. Out goes one verdict for each backend, with its reason and
 * since when it holds. The state machine is pure: no clock, no I/O.
 */
@NullMarked
package org.bolabaden.outrider.core.health.verdicts;

import org.jspecify.annotations.NullMarked;
