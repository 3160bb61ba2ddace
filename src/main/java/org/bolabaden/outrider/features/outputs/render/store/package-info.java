/**
 * What is kept of each output in {@code state_dir}: its last good content, its history, and which content the proxy has
 * loaded. It survives a restart.
 */
@NullMarked
package org.bolabaden.outrider.features.outputs.render.store;

import org.jspecify.annotations.NullMarked;
