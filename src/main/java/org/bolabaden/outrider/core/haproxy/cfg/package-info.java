/**
 * Parses a haproxy.cfg, for {@code import} and for a followed HAProxy. In comes its text; out go its sections, and
 * their checks in the keys of services.yaml. It reads no file, and never takes a line that it does not understand for
 * harmless.
 */
@NullMarked
package org.bolabaden.outrider.core.haproxy.cfg;

import org.jspecify.annotations.NullMarked;
