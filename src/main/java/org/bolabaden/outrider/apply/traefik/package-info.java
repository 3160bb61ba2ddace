/**
 * Plans Outrider's routers beside those that Traefik has from elsewhere. In come the registry's services and a snapshot
 * of Traefik; out go the routers for the rendered file. A router of Outrider's never bypasses a login of the user's,
 * and a middleware that is not understood counts as a login.
 */
@NullMarked
package org.bolabaden.outrider.apply.traefik;

import org.jspecify.annotations.NullMarked;
