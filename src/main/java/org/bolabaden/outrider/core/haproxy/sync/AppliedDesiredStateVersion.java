package org.bolabaden.outrider.core.haproxy.sync;

/**
 * The proof that a HAProxy worker matches a plan.
 *
 * @param sequence the plan's number; 0 if no plan was submitted yet, so that there is nothing to prove
 */
public record AppliedDesiredStateVersion(long workerPid, long sequence) {}
