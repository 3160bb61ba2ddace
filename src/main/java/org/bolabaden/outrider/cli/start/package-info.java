/** The commands that the help lists under "Getting started", with what only they use. */
@NullMarked
package org.bolabaden.outrider.cli.start;

import org.jspecify.annotations.NullMarked;
