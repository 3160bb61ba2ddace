/**
 * Decides which receivers are notified when a fault begins and ends. From the overview, the log's events and the
 * receivers' rules, it makes {@link org.bolabaden.outrider.features.alerts.messages.NotificationMessage}s in each receiver's
 * format.
 *
 * <p>This package is pure: it has no clock and no I/O. {@code notify.send} reads the secrets, speaks HTTP and SMTP, and
 * waits.
 */
@NullMarked
package org.bolabaden.outrider.features.alerts.messages;

import org.jspecify.annotations.NullMarked;
