/** Checks the way of a client through this node's proxies. */
@NullMarked
package org.bolabaden.outrider.features.frontdoor;

import org.jspecify.annotations.NullMarked;
