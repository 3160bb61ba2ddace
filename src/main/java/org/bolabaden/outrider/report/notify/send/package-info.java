/**
 * Delivers messages to their receivers. Each receiver has its own thread, a bounded queue and a deadline, so that one
 * which fails or hangs delays no other.
 */
@NullMarked
package org.bolabaden.outrider.report.notify.send;

import org.jspecify.annotations.NullMarked;
