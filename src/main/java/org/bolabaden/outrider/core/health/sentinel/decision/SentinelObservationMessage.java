package org.bolabaden.outrider.core.health.sentinel.decision;

import org.bolabaden.outrider.core.config.values.ServiceName;

/** A message on the channel {@code sentinel-signals}: one observation about one service's primary. */
public record SentinelObservationMessage(ServiceName service, SentinelObservation observation) {}
