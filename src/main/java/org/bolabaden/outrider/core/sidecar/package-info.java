/**
 * Wires the core of {@code outrider run}: it creates the stages, connects them to each other, and offers the places where
 * features plug in. It decides nothing itself.
 */
@NullMarked
package org.bolabaden.outrider.core.sidecar;

import org.jspecify.annotations.NullMarked;
