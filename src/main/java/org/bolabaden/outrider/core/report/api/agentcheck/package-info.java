/**
 * Answers the {@code agent-check} of remote HAProxy instances. In comes the name of a backend; out goes its planned
 * state in HAProxy's syntax.
 */
@NullMarked
package org.bolabaden.outrider.core.report.api.agentcheck;

import org.jspecify.annotations.NullMarked;
