package org.bolabaden.outrider.core.config.running;

/**
 * A generation that an operator rolled back to.
 *
 * @param lastGood what is served instead of the files
 * @param overrides the version of the files that it replaces; files of another version end the rollback
 */
public record RollbackPinnedRegistry(LastGoodRegistry lastGood, String overrides) {}
