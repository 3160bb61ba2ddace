/**
 * What templates see. In comes the plan; out goes a {@link org.bolabaden.outrider.features.outputs.render.model.TemplateModel},
 * whose values are quoted for their proxy. Templates read the public methods of these records by name, so every release
 * keeps those names.
 */
@NullMarked
package org.bolabaden.outrider.features.outputs.render.model;

import org.jspecify.annotations.NullMarked;
