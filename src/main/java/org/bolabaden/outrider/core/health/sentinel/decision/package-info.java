/**
 * Decides which Redis server is a service's primary. In come the Sentinels' views and events, the servers' roles and
 * the time; out goes the one backend that may get sessions, or none, with the history of its failovers. It holds no
 * connection.
 */
@NullMarked
package org.bolabaden.outrider.core.health.sentinel.decision;

import org.jspecify.annotations.NullMarked;
