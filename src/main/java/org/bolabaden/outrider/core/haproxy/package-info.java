/**
 * The runtime applier: makes the running HAProxy match the {@link org.bolabaden.outrider.core.plan.Plan} over its runtime
 * socket. It reads HAProxy's state, computes the difference, sends it in batches and proves it; on every change, every
 * two seconds, and whenever the worker's pid changes. No step trusts that an earlier command arrived.
 *
 * <p>This package has the stage, and the packages below it do the work.
 */
@NullMarked
package org.bolabaden.outrider.core.haproxy;

import org.jspecify.annotations.NullMarked;
