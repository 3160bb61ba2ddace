/** Carries out an operator's drains and reloads, and waits until they are planned. */
@NullMarked
package org.bolabaden.outrider.core.operate;

import org.jspecify.annotations.NullMarked;
