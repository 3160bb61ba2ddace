/**
 * Reads how clients fare from HAProxy's counters. In come the counters; out go the signs that a backend should be
 * checked at once, the clients' results, and the metrics of traffic. It changes no server's state.
 */
@NullMarked
package org.bolabaden.outrider.core.haproxy.traffic;

import org.jspecify.annotations.NullMarked;
