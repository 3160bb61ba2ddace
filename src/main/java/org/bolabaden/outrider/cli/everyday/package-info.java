/** The commands that the help lists under "Everyday", with what only they use. */
@NullMarked
package org.bolabaden.outrider.cli.everyday;

import org.jspecify.annotations.NullMarked;
