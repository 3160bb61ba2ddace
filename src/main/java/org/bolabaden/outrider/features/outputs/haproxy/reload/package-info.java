/**
 * Reloads HAProxy after its file was replaced. In comes the new file; out goes the proof that a new worker runs it, or
 * the reason why HAProxy has kept the old one.
 */
@NullMarked
package org.bolabaden.outrider.features.outputs.haproxy.reload;

import org.jspecify.annotations.NullMarked;
