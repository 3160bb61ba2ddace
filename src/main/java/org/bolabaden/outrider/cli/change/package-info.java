/** The commands that the help lists under "Changing what serves", with what only they use. */
@NullMarked
package org.bolabaden.outrider.cli.change;

import org.jspecify.annotations.NullMarked;
