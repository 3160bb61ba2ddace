package org.bolabaden.outrider.features.fleet.discovery.services;

import org.bolabaden.outrider.core.config.routes.HopConfig;
import org.bolabaden.outrider.core.config.values.NodeName;

/**
 * A route of another node that this node refuses.
 *
 * @param requests which requests are refused
 * @param node the node that has the route
 * @param reason the cause and its remedies
 * @param byHop false if another claim to the host is the cause
 */
public record RefusedPeerRoute(HopConfig.Closed requests, NodeName node, String reason, boolean byHop) {}
