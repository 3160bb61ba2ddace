/**
 * Holds the connections to Sentinels and Redis servers. In come the services to watch; out go their observations, in
 * order, on the channel {@code sentinel-signals}. It also carries out a planned move of a primary. It does not choose
 * the primary that is offered.
 */
@NullMarked
package org.bolabaden.outrider.core.health.sentinel.sessions;

import org.jspecify.annotations.NullMarked;
