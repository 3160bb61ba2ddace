/**
 * The registry in force. This package decides whether the files take effect, saves earlier registries, and rolls back
 * to them.
 */
@NullMarked
package org.bolabaden.outrider.core.config.running;

import org.jspecify.annotations.NullMarked;
