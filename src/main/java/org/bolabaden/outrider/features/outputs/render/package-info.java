/**
 * Writes the proxies' configuration files. In come the plan and this node's settings; out go files that were rendered,
 * checked, written whole and made live, or an event that says why not. A file that a check refuses never replaces
 * another one.
 *
 * The steps have a package each: {@code model} is what templates see, {@code engine} fills them in, {@code check}
 * judges the result, and {@code store} keeps what was written.
 * {@link org.bolabaden.outrider.features.outputs.render.OutputUpdater} takes each file through them.
 */
@NullMarked
package org.bolabaden.outrider.features.outputs.render;

import org.jspecify.annotations.NullMarked;
