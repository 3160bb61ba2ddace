/**
 * The tools that every other group may use: files, HTTP, TLS, Redis, host names, processes, secrets, events, metrics,
 * and the causes that a stage reports. No tool knows a stage, the registry or the plan.
 */
@NullMarked
package org.bolabaden.outrider.support;

import org.jspecify.annotations.NullMarked;
