/**
 * Describes how a backend is checked: the kinds of check, their schedule, and what a response must contain. The loader
 * makes these values, and the probe engine reads them. Nothing here runs a check.
 */
@NullMarked
package org.bolabaden.outrider.core.config.checks;

import org.jspecify.annotations.NullMarked;
