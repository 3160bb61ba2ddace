/**
 * Writes a node into the files of a registry, changes its address, and takes it out again. The user's comments, order
 * and spelling stay as they are.
 */
@NullMarked
package org.bolabaden.outrider.cli.edit;

import org.jspecify.annotations.NullMarked;
