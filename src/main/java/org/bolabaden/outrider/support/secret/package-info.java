/**
 * Reads files with secrets, but only if no other user could have replaced them. Error messages never contain a file's
 * content. The package also tells who may write a path.
 */
@NullMarked
package org.bolabaden.outrider.support.secret;

import org.jspecify.annotations.NullMarked;
