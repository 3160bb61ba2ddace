/**
 * Decides which certificates the fleet needs. In come the registry and the discovered names; out go the sets of names
 * to order, and the names that cannot have a certificate. It asks no CA.
 */
@NullMarked
package org.bolabaden.outrider.features.certificates.order.required;

import org.jspecify.annotations.NullMarked;
