/** Reads this node's Traefik, and counts its requests. */
@NullMarked
package org.bolabaden.outrider.features.traefik;

import org.jspecify.annotations.NullMarked;
