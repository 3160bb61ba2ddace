/** What the commands of several groups share: their base classes, exit codes and remedies. */
@NullMarked
package org.bolabaden.outrider.cli.command;

import org.jspecify.annotations.NullMarked;
