/**
 * In: the overview, every few seconds. Out: incidents, uptime and earlier events, kept on disk within a fixed size. A disk that
 * refuses or a damaged file loses history, never traffic.
 */
@NullMarked
package org.bolabaden.outrider.history;

import org.jspecify.annotations.NullMarked;
