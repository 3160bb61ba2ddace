/**
 * In: what the stages know. Out: one sentence on how it stands, and its causes, each with the next step. Pure; nothing that serves
 * goes by it.
 */
@NullMarked
package org.bolabaden.outrider.overview;

import org.jspecify.annotations.NullMarked;
