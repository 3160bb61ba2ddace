/**
 * {@code outrider import}: Compose files, what Docker runs, Traefik's dynamic files and haproxy.cfg come in, and the
 * text of a services.yaml goes out. It never changes a file, never drops a setting without a comment, and never opens
 * what was closed.
 */
@NullMarked
package org.bolabaden.outrider.importing;

import org.jspecify.annotations.NullMarked;
