/**
 * The texts in which rendering reports to an operator: errors in one bounded line, and the differences between two
 * files.
 */
@NullMarked
package org.bolabaden.outrider.apply.render.text;

import org.jspecify.annotations.NullMarked;
