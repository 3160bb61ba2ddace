/**
 * Host names for those who connect: in comes a name, out go its addresses, looked up where it may take long and remembered
 * while a name server is away. The checks of backends have a resolver of their own, by the rules of checks ({@code probe}).
 * Connects to nobody, and judges nobody.
 *
 * <p>Vert.x' own resolver cannot be had in a native executable with Quarkus. So whoever connects asks here first, and
 * connects to the address; TLS and {@code Host} keep the name.
 */
@NullMarked
package org.bolabaden.outrider.names;

import org.jspecify.annotations.NullMarked;
