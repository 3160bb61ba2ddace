/**
 * Looks at this node's own edge as a visitor meets it, and is the only watcher of the certificates that proxies show. In
 * come the plan, the routers that Traefik really has, and the results of TLS handshakes. Out go the causes for names
 * that the plan serves and the edge does not, the certificates' expiry dates, the DNS records that this node cannot
 * serve, and the discovered containers that need a new check. It also sends one
 * request on each way that is new, has changed, fails its visitors or has had none for a minute. It changes no proxy, and must
 * send no request that wakes an application or calls an exact path.
 */
@NullMarked
package org.bolabaden.outrider.report.frontdoor;

import org.jspecify.annotations.NullMarked;
