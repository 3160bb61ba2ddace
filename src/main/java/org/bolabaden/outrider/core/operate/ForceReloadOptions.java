package org.bolabaden.outrider.core.operate;

/**
 * The held-back changes that an operator forces through.
 *
 * @param overwrite replace files that Outrider did not write, or that were edited
 * @param shrink accept a registry however many of the running services it lacks
 * @param whatIsHeld replace the held files or, if there are none, accept the held registry; never both
 */
public record ForceReloadOptions(boolean overwrite, boolean shrink, boolean whatIsHeld) {}
