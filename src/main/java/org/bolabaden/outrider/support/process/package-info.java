/**
 * Runs other programs, and finds out which users own the processes that this one talks to. It knows nothing of their
 * purpose.
 */
@NullMarked
package org.bolabaden.outrider.support.process;

import org.jspecify.annotations.NullMarked;
