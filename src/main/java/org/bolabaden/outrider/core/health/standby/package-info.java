/**
 * Tells standbys from failed servers where a check chooses by role. In come the results of checks and HAProxy's
 * reports; out go the same results, in which a standby is no fault. It never lets a standby serve, and never excuses a
 * server that does not answer.
 */
@NullMarked
package org.bolabaden.outrider.core.health.standby;

import org.jspecify.annotations.NullMarked;
