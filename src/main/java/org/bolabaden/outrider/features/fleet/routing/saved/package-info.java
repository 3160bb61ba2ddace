/**
 * Keeps the part of a routing decision that must survive a restart. In comes a decision; out go the files in the state
 * directory, from which the next process reads it back.
 */
@NullMarked
package org.bolabaden.outrider.features.fleet.routing.saved;

import org.jspecify.annotations.NullMarked;
