/**
 * Turns the user's files into values. It defines the keys of services.yaml, watcher.yaml and distribution.yaml, what is
 * inherited and what must be unique, and warns of settings that are valid but doubtful.
 */
@NullMarked
package org.bolabaden.outrider.core.config.load;

import org.jspecify.annotations.NullMarked;
