/**
 * Counts each client's request once in the fleet. In come the counters of both proxies and Outrider's own checks; out
 * go the totals of each service, for the metrics, the API and the page.
 *
 * <p>A request for a container with Traefik's labels counts at the node whose container gets it, because only that
 * Traefik sees the clients of all nodes under one router. Any other request counts at the node that the client has
 * asked. The totals never fall. This package has no thread: it works when a scrape or the history asks.
 */
@NullMarked
package org.bolabaden.outrider.core.report.traffic;

import org.jspecify.annotations.NullMarked;
