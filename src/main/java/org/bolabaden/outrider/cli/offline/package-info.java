/** Loads, checks and plans in the process of a command, so that the command also works without a sidecar. */
@NullMarked
package org.bolabaden.outrider.cli.offline;

import org.jspecify.annotations.NullMarked;
