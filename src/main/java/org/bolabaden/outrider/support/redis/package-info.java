/**
 * Opens sessions with Redis and Sentinel servers through the Vert.x Redis client: in go a target and commands, out come
 * replies of a bounded size, or the reason why there is none.
 *
 * <p>The client speaks the protocol. This package adds what it lacks: deadlines, a login that is read anew and is never
 * part of a URL, and {@link org.bolabaden.outrider.support.redis.ReplySizeLimitFilter} in front of its parser. It never
 * logs what a server says.
 */
@NullMarked
package org.bolabaden.outrider.support.redis;

import org.jspecify.annotations.NullMarked;
