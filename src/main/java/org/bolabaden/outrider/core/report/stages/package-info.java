/** Reads the core's stages and the features' findings into the state from which the overview is judged. */
@NullMarked
package org.bolabaden.outrider.core.report.stages;

import org.jspecify.annotations.NullMarked;
