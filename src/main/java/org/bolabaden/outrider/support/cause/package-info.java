/**
 * The form in which a stage reports a fault. A stage implements {@link
 * org.bolabaden.outrider.support.cause.DiagnosticsProvider}, and the overview collects the causes of all stages. The
 * stages therefore need not know the overview.
 */
@NullMarked
package org.bolabaden.outrider.support.cause;

import org.jspecify.annotations.NullMarked;
