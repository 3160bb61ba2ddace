package org.bolabaden.outrider.core.report.api;

import io.smallrye.health.AsyncHealthCheckFactory;
import jakarta.annotation.Priority;
import jakarta.enterprise.inject.Alternative;
import jakarta.inject.Singleton;

/**
 * Runs each SmallRye health check on the thread where its request arrived. The checks read only memory. With Quarkus'
 * own factory, a liveness probe would wait for a worker behind the readers of metrics.
 */
@Alternative
@Priority(1)
@Singleton
class SameThreadLivenessRunner extends AsyncHealthCheckFactory {}
