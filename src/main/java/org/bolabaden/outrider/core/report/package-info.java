/**
 * What operators see: the overview, the API and its page, the history, notifications and OTLP. This group reads all the
 * stages, and no stage imports it. A reader never delays a decision.
 */
@NullMarked
package org.bolabaden.outrider.core.report;

import org.jspecify.annotations.NullMarked;
