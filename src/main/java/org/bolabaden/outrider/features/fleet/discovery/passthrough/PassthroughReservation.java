package org.bolabaden.outrider.features.fleet.discovery.passthrough;

import java.time.Instant;

/**
 * A protected passthrough name whose router has gone within the last ten minutes, as during a restart. It keeps the
 * name from open rivals.
 *
 * @param since when its node first had the router
 */
public record PassthroughReservation(
        PassthroughName name, PassthroughRoute.Kind kind, int priority, Instant since, Instant gone) {}
