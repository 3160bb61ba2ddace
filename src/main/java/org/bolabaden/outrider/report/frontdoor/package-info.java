/**
 * Looks at this node's own edge as a visitor meets it. In come the plan, the routers that Traefik really has, and the
 * certificates that the proxies show. Out go the causes for names that the plan serves and the edge does not. It
 * changes nothing, and must never send a request to an application.
 */
@NullMarked
package org.bolabaden.outrider.report.frontdoor;

import org.jspecify.annotations.NullMarked;
