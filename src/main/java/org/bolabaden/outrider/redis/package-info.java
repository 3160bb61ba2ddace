/**
 * Speaks to Redis and Sentinel servers: in go words, out come answers of a bounded size, or why there is none. It believes no
 * server: whoever does not keep to the protocol, says what nobody asked for or never ends is hung up on, and nothing that a
 * server says is written anywhere from here.
 *
 * <p>That is why Vert.x' client is not used: nine bytes from a server ({@code *2147483647}) make it reserve memory
 * until the process ends, and it logs what it did not ask for.
 */
@NullMarked
package org.bolabaden.outrider.redis;

import org.jspecify.annotations.NullMarked;
