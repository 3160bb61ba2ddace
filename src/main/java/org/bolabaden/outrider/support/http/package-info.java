/**
 * Sends HTTP requests over the network or a UNIX socket, within a deadline. The result is the response, or a readable
 * message that says why there is none.
 */
@NullMarked
package org.bolabaden.outrider.support.http;

import org.jspecify.annotations.NullMarked;
