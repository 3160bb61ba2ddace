/**
 * Defines the keys of {@code check:}, with one schema for each kind of check. In come the keys that are written at each
 * level; out goes a check with what it inherits, or errors with their places.
 */
@NullMarked
package org.bolabaden.outrider.core.config.load.checks;

import org.jspecify.annotations.NullMarked;
