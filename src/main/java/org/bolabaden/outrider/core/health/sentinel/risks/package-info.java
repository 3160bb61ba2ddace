/**
 * Finds what would keep the next failover from working. In comes what Sentinels and replicas have said about
 * themselves; out goes a cause for each risk that lasts. It has no part in the choice of a primary.
 */
@NullMarked
package org.bolabaden.outrider.core.health.sentinel.risks;

import org.jspecify.annotations.NullMarked;
