/**
 * Finds errors in the labels that containers have for Traefik. In come this node's containers and what Traefik has
 * made of them; out go the routers that it has dropped and the auth middlewares that do not work, each with its remedy.
 */
@NullMarked
package org.bolabaden.outrider.features.fleet.docker.faults;

import org.jspecify.annotations.NullMarked;
