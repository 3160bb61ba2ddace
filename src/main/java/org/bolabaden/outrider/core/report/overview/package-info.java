/**
 * Makes the overview. In come the stages' state; out go one sentence on the overall condition, and the causes, each
 * with its remedy. The package is pure, and no routing decision depends on it.
 */
@NullMarked
package org.bolabaden.outrider.core.report.overview;

import org.jspecify.annotations.NullMarked;
