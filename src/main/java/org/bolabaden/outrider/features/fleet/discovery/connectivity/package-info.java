/**
 * Finds out how this node reaches the other nodes.
 *
 * <p>In come addresses and the properties to test. Out goes what real connections have shown.
 * {@code TraefikReachabilityMonitor} alone keeps asking whether an edge answers, and feeds the rules for detours, dead
 * nodes and the checks of containers. The hop tests ask something more, and seldom: where an address leads, which
 * source the other node sees, and whether this node's own proxies reach it. Nothing here knows of routes, and no test
 * reaches an application.
 */
@NullMarked
package org.bolabaden.outrider.features.fleet.discovery.connectivity;

import org.jspecify.annotations.NullMarked;
