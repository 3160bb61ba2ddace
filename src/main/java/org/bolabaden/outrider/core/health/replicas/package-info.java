/**
 * Finds tcp services that spread their sessions over a Redis primary and its replica, where writes fail by turns. In
 * come the registry and the results of checks; out go a cause for {@code status} and a warning for {@code lint}. It
 * changes nothing that serves, and never sends a byte to a backend that may be another program.
 */
@NullMarked
package org.bolabaden.outrider.core.health.replicas;

import org.jspecify.annotations.NullMarked;
