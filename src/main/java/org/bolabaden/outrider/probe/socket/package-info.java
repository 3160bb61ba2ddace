/** The sockets of checks: by Linux's own calls, or by the JDK's channels. */
@NullMarked
package org.bolabaden.outrider.probe.socket;

import org.jspecify.annotations.NullMarked;
