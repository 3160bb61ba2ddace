/** Counts the clients' requests of each service by Traefik's metrics. */
@NullMarked
package org.bolabaden.outrider.features.fleet.traffic;

import org.jspecify.annotations.NullMarked;
