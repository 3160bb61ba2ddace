/**
 * The user's files: their values, how they are loaded, the registry in force, and its distribution to the other nodes.
 * In come services.yaml, watcher.yaml and distribution.yaml; out goes one immutable configuration. An error in a file
 * never replaces the configuration that runs.
 */
@NullMarked
package org.bolabaden.outrider.config;

import org.jspecify.annotations.NullMarked;
