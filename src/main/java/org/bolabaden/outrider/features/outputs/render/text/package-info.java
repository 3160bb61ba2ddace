/**
 * The texts in which rendering reports to an operator: errors in one bounded line, and the differences between two
 * files.
 */
@NullMarked
package org.bolabaden.outrider.features.outputs.render.text;

import org.jspecify.annotations.NullMarked;
