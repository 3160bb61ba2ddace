/**
 * Damages a working set-up by one generated change at a time, and compares what its clients get with what Outrider
 * says. A {@code Way} builds a {@code Rig}, {@code Damages} derives the changes from the rig's parts, a {@code Round}
 * watches one of them, and a {@code Judgement} applies the rules. Nothing here knows a cause. All traffic stays in the
 * rig's network namespaces.
 */
package org.bolabaden.outrider.damage;
