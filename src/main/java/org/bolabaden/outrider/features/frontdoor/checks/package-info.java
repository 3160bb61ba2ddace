/**
 * Probes each site end to end through this node's own proxies, and monitors the certificates that they present.
 *
 * <p>In come the plan, the routers that Traefik really has, and the results of TLS handshakes. Out go the causes for
 * names that the plan serves and the proxies do not, the certificates' expiry dates, the DNS records that this node
 * cannot serve, and the discovered containers that need a new check. A request path gets a probe when it is new, has
 * changed or fails its clients, and once a minute. This package changes no proxy, and must send no request that wakes
 * an application or calls an exact path.
 */
@NullMarked
package org.bolabaden.outrider.features.frontdoor.checks;

import org.jspecify.annotations.NullMarked;
