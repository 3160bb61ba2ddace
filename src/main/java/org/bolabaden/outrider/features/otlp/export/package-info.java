/**
 * Sends data to an OTLP collector, if one is configured: the series of {@code /metrics}, the events, and a trace of
 * each verdict from the check to HAProxy. This package only receives data from the stages, and decides nothing.
 *
 * <p>It uses OpenTelemetry's SDK, loaded only when {@code otlp:} is set, and not Quarkus' extension. That extension
 * would instrument Outrider's own API, be present even without a collector, and export only Micrometer's metrics, while
 * most series are generated for each read.
 */
@NullMarked
package org.bolabaden.outrider.features.otlp.export;

import org.jspecify.annotations.NullMarked;
