/**
 * {@code outrider check-traefik}: Docker's description of a user's own Traefik comes in, with its static file and what
 * its API says. Out go the settings and mounts that it lacks for a fleet, and what the installer has to know of it.
 * {@code TraefikInspector} asks; all else is pure. It never changes or restarts that Traefik, and prints no value of
 * its settings but addresses, names and paths.
 */
@NullMarked
package org.bolabaden.outrider.cli.checktraefik;

import org.jspecify.annotations.NullMarked;
