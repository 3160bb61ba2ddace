/**
 * Plans Outrider's routers beside those that Traefik has from elsewhere. In come the registry's services and a snapshot
 * of Traefik; out go the routers for the output. A router of Outrider's never bypasses the user's access control,
 * and a middleware that is not understood counts as access control.
 */
@NullMarked
package org.bolabaden.outrider.features.outputs.traefik;

import org.jspecify.annotations.NullMarked;
