/**
 * Serves a public page and badges with the state and uptime of chosen services, on a separate listener. It never sees
 * an address, a node, a reason or a file name.
 */
@NullMarked
package org.bolabaden.outrider.core.report.statuspage;

import org.jspecify.annotations.NullMarked;
