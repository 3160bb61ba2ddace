/**
 * Deadlines on the monotonic clock, and the pauses between retries. The package imports no other package of Outrider,
 * and never waits.
 */
@NullMarked
package org.bolabaden.outrider.support.time;

import org.jspecify.annotations.NullMarked;
