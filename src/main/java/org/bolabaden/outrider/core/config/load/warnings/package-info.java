/**
 * Warns of configuration that is valid but doubtful. In comes a loaded configuration; out go warnings that say what to
 * change. No warning keeps a configuration from being used.
 */
@NullMarked
package org.bolabaden.outrider.core.config.load.warnings;

import org.jspecify.annotations.NullMarked;
