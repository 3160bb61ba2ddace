/** Adds the fleet's containers to the running services, and checks them. */
@NullMarked
package org.bolabaden.outrider.features.routing;

import org.jspecify.annotations.NullMarked;
