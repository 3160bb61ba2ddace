/**
 * Checks the servers of a followed HAProxy. In come Outrider's results and HAProxy's reports; out go the results that
 * count. It never takes a server out by a check that has not worked there, and makes no regular bare connections to an
 * unknown program.
 */
@NullMarked
package org.bolabaden.outrider.core.health.followed;

import org.jspecify.annotations.NullMarked;
