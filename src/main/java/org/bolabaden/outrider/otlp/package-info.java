/**
 * What a collector that speaks OTLP is sent, when one is configured: the series of {@code /metrics}, the events, and a
 * trace of each verdict's way from the check to HAProxy. At the end of the picture: it is told, and decides nothing.
 *
 * <p>It uses OpenTelemetry's SDK, loaded only when {@code otlp:} is set, and not Quarkus' extension. That would
 * instrument our own API, be there without a collector too, and export Micrometer's metrics, while most of ours are
 * written anew at each look.
 */
@NullMarked
package org.bolabaden.outrider.otlp;

import org.jspecify.annotations.NullMarked;
