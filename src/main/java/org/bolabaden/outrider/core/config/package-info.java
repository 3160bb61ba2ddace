/**
 * The first stage, which reads the user's configuration. From services.yaml with its includes and watcher.yaml it makes
 * one immutable {@link org.bolabaden.outrider.core.config.Registry} and this node's
 * {@link org.bolabaden.outrider.core.config.settings.NodeSettings}, or a list of errors that each name file, line
 * and column.
 *
 * <p>Nothing here checks a backend, resolves a name or uses the network, and a file with an error never replaces the
 * configuration in force.
 */
@NullMarked
package org.bolabaden.outrider.core.config;

import org.jspecify.annotations.NullMarked;
