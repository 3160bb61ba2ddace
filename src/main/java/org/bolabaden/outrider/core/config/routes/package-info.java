/**
 * Describes a route that container labels define, and the hop on which its requests go from one node to another.
 * Discovery makes these values, and the templates read them. Nothing here decides who serves a name.
 */
@NullMarked
package org.bolabaden.outrider.core.config.routes;

import org.jspecify.annotations.NullMarked;
