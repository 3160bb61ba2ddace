/** The commands that the help lists under "Looking closer", with what only they use. */
@NullMarked
package org.bolabaden.outrider.cli.inspect;

import org.jspecify.annotations.NullMarked;
