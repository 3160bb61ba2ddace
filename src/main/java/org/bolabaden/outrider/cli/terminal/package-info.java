/** Writes to a terminal or a pipe: colours, wrapping and progress. It knows no command. */
@NullMarked
package org.bolabaden.outrider.cli.terminal;

import org.jspecify.annotations.NullMarked;
