/** The commands that the help lists under "Reference", with what only they use. */
@NullMarked
package org.bolabaden.outrider.cli.reference;

import org.jspecify.annotations.NullMarked;
