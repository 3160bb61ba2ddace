/**
 * Translates a plan into HAProxy's terms. In come the plan, HAProxy's present state and the files that it runs; out
 * goes what each of its servers shall be, and for which backend it stands. It sends HAProxy no command.
 */
@NullMarked
package org.bolabaden.outrider.core.haproxy.desired;

import org.jspecify.annotations.NullMarked;
