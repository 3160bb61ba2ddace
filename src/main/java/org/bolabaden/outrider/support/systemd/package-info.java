/**
 * Reports this program's state to the service manager that started it, with {@code READY=1}, {@code WATCHDOG=1} and
 * similar messages. Nothing here runs if no service manager asks for them.
 */
@NullMarked
package org.bolabaden.outrider.support.systemd;

import org.jspecify.annotations.NullMarked;
