/** Shares and orders certificates. */
@NullMarked
package org.bolabaden.outrider.features.certificates;

import org.jspecify.annotations.NullMarked;
