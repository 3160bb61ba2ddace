/**
 * {@code outrider import}: Compose files, what Docker runs, Traefik's dynamic files and haproxy.cfg come in, and the
 * text of a services.yaml goes out. It never changes a file, never drops a setting without a comment, and never lets in
 * a client that was kept out. Where it cannot convert access control, it <em>closes</em> the service: it writes an
 * {@code allow} list that lets no client in.
 */
@NullMarked
package org.bolabaden.outrider.cli.importing;

import org.jspecify.annotations.NullMarked;
