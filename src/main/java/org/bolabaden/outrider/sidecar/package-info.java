/**
 * Wires {@code outrider run}: it creates the stages, connects them to each other, and offers them to the operator's
 * requests. It decides nothing itself.
 */
@NullMarked
package org.bolabaden.outrider.sidecar;

import org.jspecify.annotations.NullMarked;
