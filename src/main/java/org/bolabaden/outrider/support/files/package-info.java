/**
 * Writes this program's own files: whole or not at all, private if they hold the user's data, and again after a disk
 * has refused them.
 */
@NullMarked
package org.bolabaden.outrider.support.files;

import org.jspecify.annotations.NullMarked;
