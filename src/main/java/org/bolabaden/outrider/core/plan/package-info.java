/**
 * The fourth stage: deciding. In come the registry, each backend's health, the drains, the time, and the last plan's
 * carry-over ({@link org.bolabaden.outrider.core.plan.PlanInput}). Out goes one immutable, consistent
 * {@link org.bolabaden.outrider.core.plan.Plan}: every server's state and weight, and when time alone could change them. The
 * decision is pure and reads no clock. The plan also says which events are muted.
 */
@NullMarked
package org.bolabaden.outrider.core.plan;

import org.jspecify.annotations.NullMarked;
