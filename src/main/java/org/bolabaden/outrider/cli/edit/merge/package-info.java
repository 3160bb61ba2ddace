/**
 * The three-way merges of the installer and of {@code outrider apply}. Pure.
 *
 * <p>Each character of a text or a file's name stands for one byte, so a file in any encoding passes unchanged.
 */
@NullMarked
package org.bolabaden.outrider.cli.edit.merge;

import org.jspecify.annotations.NullMarked;
