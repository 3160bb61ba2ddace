/**
 * The form in which a stage reports a fault. A stage implements {@link
 * org.bolabaden.outrider.support.events.DiagnosticsProvider}, and the overview collects the causes of all stages. The
 * stages therefore need not know the overview.
 */
@NullMarked
package org.bolabaden.outrider.support.events;

import org.jspecify.annotations.NullMarked;
