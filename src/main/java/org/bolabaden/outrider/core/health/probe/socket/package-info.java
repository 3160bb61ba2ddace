/**
 * The sockets of checks: by Linux's own calls, or by the JDK's channels.
 *
 * <p>On Linux for x86-64 the calls are made by the Foreign Function API on a JVM, and linked into the native
 * executable, since not every native-image has that API. Elsewhere, and with {@code -Doutrider.sockets=jdk}, the
 * channels are used.
 *
 * <p>The same calls ask the kernel which connections carry a request, for drains. The JDK has no way to ask that.
 */
@NullMarked
package org.bolabaden.outrider.core.health.probe.socket;

import org.jspecify.annotations.NullMarked;
