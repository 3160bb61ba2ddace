/**
 * Counts and ends sessions, in HAProxy's present worker and in those that reloads have left behind. In come the
 * reconcile loop's readings and its switches of a primary; out go the commands that end sessions, and the counts for
 * drains. It changes no server's state.
 */
@NullMarked
package org.bolabaden.outrider.core.haproxy.sessions;

import org.jspecify.annotations.NullMarked;
