/**
 * The second stage: checking backends. In come the registry's backends. Out goes one
 * {@link org.bolabaden.outrider.core.health.probe.ProbeResult} for each check, to one listener, which answers when the next
 * check is due.
 *
 * <p>Checks of one backend overlap only while a failure is being confirmed. Our own limits never make a check fail, and
 * the loop never blocks. Nothing here judges: the health stage decides what three failures mean.
 *
 * <p>This package has the results, {@code engine} runs the checks, and {@code protocols} has what they say.
 */
@NullMarked
package org.bolabaden.outrider.core.health.probe;

import org.jspecify.annotations.NullMarked;
