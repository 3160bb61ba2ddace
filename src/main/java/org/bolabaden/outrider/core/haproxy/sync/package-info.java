/**
 * Makes the running HAProxy match the plan. In come plans; out go the commands that remove the difference, and the
 * proof that HAProxy has followed them. Of the changes to a server that the user wrote, it undoes only its own.
 */
@NullMarked
package org.bolabaden.outrider.core.haproxy.sync;

import org.jspecify.annotations.NullMarked;
