/**
 * The small values that services, settings and routes share: names, addresses, weights and maintenance windows. Each is
 * immutable, and depends on no other part of the configuration.
 */
@NullMarked
package org.bolabaden.outrider.core.config.values;

import org.jspecify.annotations.NullMarked;
