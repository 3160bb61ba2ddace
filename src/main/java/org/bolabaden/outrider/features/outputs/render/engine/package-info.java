/**
 * Fills in templates with Qute. In come a template and the model; out goes a text, or an error with its line. A
 * template reaches nothing but the model and the files below its own directory, and its time and output are bounded.
 */
@NullMarked
package org.bolabaden.outrider.features.outputs.render.engine;

import org.jspecify.annotations.NullMarked;
