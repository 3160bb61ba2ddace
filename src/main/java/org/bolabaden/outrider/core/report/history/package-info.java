/**
 * Keeps the node's history. In comes the overview, every few seconds; out go incidents, uptime and earlier events, kept
 * on disk within a fixed size. A failing disk or a damaged file loses history, never traffic.
 */
@NullMarked
package org.bolabaden.outrider.core.report.history;

import org.jspecify.annotations.NullMarked;
