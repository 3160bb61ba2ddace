/**
 * Defines the keys of watcher.yaml and distribution.yaml, with one schema for each section. In come the parsed files;
 * out go this node's settings, or errors with their places.
 */
@NullMarked
package org.bolabaden.outrider.core.config.load.settings;

import org.jspecify.annotations.NullMarked;
