/**
 * Delivers messages to their receivers. Each receiver has its own thread, a bounded queue and a deadline, so that one
 * which fails or hangs delays no other. The heartbeat for an outside monitor is sent from here too.
 */
@NullMarked
package org.bolabaden.outrider.features.alerts.send;

import org.jspecify.annotations.NullMarked;
