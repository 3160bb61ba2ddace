/**
 * Runs the checks on one thread. In come the backends; out goes one result for each check. The engine keeps the
 * schedule, resolves names, opens connections or starts commands, and leaves what is said on a connection to the
 * probers.
 */
@NullMarked
package org.bolabaden.outrider.core.health.probe.engine;

import org.jspecify.annotations.NullMarked;
