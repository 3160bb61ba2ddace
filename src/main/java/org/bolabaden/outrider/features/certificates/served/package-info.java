/** Finds out which certificates the proxies of this node present, and compares them with those that the fleet has. */
@NullMarked
package org.bolabaden.outrider.features.certificates.served;

import org.jspecify.annotations.NullMarked;
