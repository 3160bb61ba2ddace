/**
 * This node's own settings as values, with all defaults filled in. The loader makes them of watcher.yaml,
 * distribution.yaml and the environment, and every stage reads them. They do not depend on the services.
 */
@NullMarked
package org.bolabaden.outrider.core.config.settings;

import org.jspecify.annotations.NullMarked;
