/**
 * Reads and writes JSON with one shared mapper: as trees for the responses of other programs, and as records for this
 * program's own formats. It touches no file and no socket.
 */
@NullMarked
package org.bolabaden.outrider.support.json;

import org.jspecify.annotations.NullMarked;
