/**
 * What is up: probes, the verdicts that follow from them, clients' results, Sentinel's primaries, and drains. In comes
 * the registry; out go immutable input for the plan. Nothing here changes a proxy.
 */
@NullMarked
package org.bolabaden.outrider.core.health;

import org.jspecify.annotations.NullMarked;
