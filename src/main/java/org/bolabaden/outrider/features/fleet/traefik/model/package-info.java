/**
 * The model of a Traefik: its rules, entry points, routers, services, middlewares and TLS options. In come the
 * responses of its API, the text of its files and the labels of containers; out go a
 * {@link org.bolabaden.outrider.features.fleet.traefik.model.TraefikConfig} and the chains that requests take through it.
 *
 * <p>The model keeps keys that it does not know, and names what is missing as unknown, so that callers can decide on
 * the safe side. It opens no connection and knows nothing of rendering or discovery.
 */
@NullMarked
package org.bolabaden.outrider.features.fleet.traefik.model;

import org.jspecify.annotations.NullMarked;
