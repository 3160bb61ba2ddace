/**
 * Watches which certificate this node's proxy presents for each of its names, wherever that certificate came from. A
 * certificate that expires soon appears in the status and in a metric, and a node that cannot serve its names withdraws
 * their public DNS records. It makes only TLS handshakes, and sends no request.
 */
@NullMarked
package org.bolabaden.outrider.apply.certificates.edge;

import org.jspecify.annotations.NullMarked;
