/**
 * Writes the proxies' configuration files. In come the plan and this node's settings; out go files that were rendered,
 * checked, written whole and made live, or an event that says why not.
 *
 * <p>{@link org.bolabaden.outrider.apply.render.TemplateModel} is what templates see,
 * {@link org.bolabaden.outrider.apply.render.Renderer} fills them in. A file that a check refuses never replaces another one.
 */
@NullMarked
package org.bolabaden.outrider.apply.render;

import org.jspecify.annotations.NullMarked;
