/**
 * Talks to HAProxy over its runtime socket and its master socket. In come commands; out go HAProxy's responses as
 * values: its workers, servers, counters and sessions. It does not decide which command is sent.
 */
@NullMarked
package org.bolabaden.outrider.core.haproxy.socket;

import org.jspecify.annotations.NullMarked;
