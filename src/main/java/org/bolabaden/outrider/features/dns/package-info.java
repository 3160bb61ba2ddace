/** Keeps this node's public DNS records. */
@NullMarked
package org.bolabaden.outrider.features.dns;

import org.jspecify.annotations.NullMarked;
