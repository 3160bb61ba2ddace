/**
 * Watches the discovered containers that have no configured health check, while sparing the applications check
 * requests.
 *
 * <p>It uses two cheaper sources for each container: whether its node's Traefik answers (from the
 * {@code TraefikReachabilityMonitor}), and what its owner knows (from {@code LocalContainerPortStates} on the owner,
 * from the owner's reports elsewhere). While both agree with the last real check, its result is repeated and no request
 * is sent. When either changes, the container is checked at once. The package {@code health} still makes the verdicts.
 * A Traefik or a port that has never answered takes no container out.
 */
@NullMarked
package org.bolabaden.outrider.features.fleet.containerhealth;

import org.jspecify.annotations.NullMarked;
