/**
 * Watches which certificate this node's own edge shows for each of its names, wherever that certificate came from. What ends soon becomes
 * a cause and a metric, and a node that cannot serve its names gives up their public records. It sends no request, only handshakes.
 */
@NullMarked
package org.bolabaden.outrider.certificates.edge;

import org.jspecify.annotations.NullMarked;
