/**
 * Parses what Sentinels and Redis servers say. In come their replies and events; out go values, such as a Sentinel's
 * view of a master or a server's role. It holds no connection, and chooses no primary.
 */
@NullMarked
package org.bolabaden.outrider.core.health.sentinel.replies;

import org.jspecify.annotations.NullMarked;
