/**
 * The only code that uses internal classes of Vert.x and Quarkus, which any release may change. In and out go their
 * public types. It decides nothing: limits and names are the callers'.
 */
@NullMarked
package org.bolabaden.outrider.support.internals;

import org.jspecify.annotations.NullMarked;
