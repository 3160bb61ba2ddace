/** The commands that the help lists under "Nodes that the installer has made", with what only they use. */
@NullMarked
package org.bolabaden.outrider.cli.nodes;

import org.jspecify.annotations.NullMarked;
