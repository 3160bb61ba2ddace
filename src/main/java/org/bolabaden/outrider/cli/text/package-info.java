/** Prints the sidecar's responses for people, where several commands show the same thing. */
@NullMarked
package org.bolabaden.outrider.cli.text;

import org.jspecify.annotations.NullMarked;
