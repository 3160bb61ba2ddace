package org.bolabaden.outrider.core.health.drain;

/**
 * The part of a node's report by which a node that has lost its drains takes them back.
 *
 * @param wanted whether the node may have lost drains. Its peers then keep those that it reported before
 * @param ofOthers the other nodes' drains as it last heard them, with the ends that those nodes gave
 */
public record DrainCopies(boolean wanted, Drains ofOthers) {
    public static final DrainCopies NONE = new DrainCopies(false, Drains.NONE);
}
