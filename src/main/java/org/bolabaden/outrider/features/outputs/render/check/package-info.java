/**
 * What judges a rendered text before it replaces a file: the interface that each proxy's check implements, and the
 * user's own {@code validate} command. A check reads a
 * {@link org.bolabaden.outrider.features.outputs.render.check.CandidateOutput}, and never touches the output.
 */
@NullMarked
package org.bolabaden.outrider.features.outputs.render.check;

import org.jspecify.annotations.NullMarked;
