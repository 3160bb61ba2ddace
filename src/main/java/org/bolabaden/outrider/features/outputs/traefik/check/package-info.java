/**
 * Checks a file for Traefik's file provider before it is written. Traefik has no command for that, and drops all files
 * of the provider when one cannot be read. In come a candidate and the other files of its directory; out go the
 * errors, each with its place.
 */
@NullMarked
package org.bolabaden.outrider.features.outputs.traefik.check;

import org.jspecify.annotations.NullMarked;
