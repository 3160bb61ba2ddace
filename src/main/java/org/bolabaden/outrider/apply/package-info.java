/**
 * The appliers, which make the world match the plan: HAProxy's socket, the proxies' files, public DNS and certificates.
 * Each compares what is with what should be, at the start, at every change and every few seconds, so that no step
 * relies on an earlier one having arrived.
 */
@NullMarked
package org.bolabaden.outrider.apply;

import org.jspecify.annotations.NullMarked;
