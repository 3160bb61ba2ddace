/**
 * What each kind of check says to a backend, and how it judges the response. In come the bytes that a backend sends;
 * out go the bytes to send, and the next step. A prober opens no connection and never blocks.
 */
@NullMarked
package org.bolabaden.outrider.core.health.probe.protocols;

import org.jspecify.annotations.NullMarked;
