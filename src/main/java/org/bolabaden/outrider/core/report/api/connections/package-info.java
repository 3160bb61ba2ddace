/**
 * Limits what clients of the API can use up. In come connections, over TCP and over the socket for commands; out go
 * whole requests, a few at a time. It closes connections that are too many, idle or too slow.
 */
@NullMarked
package org.bolabaden.outrider.core.report.api.connections;

import org.jspecify.annotations.NullMarked;
