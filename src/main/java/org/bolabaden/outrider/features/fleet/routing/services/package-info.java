/**
 * The rules that hold across all kinds of label. In come the claims of all nodes; out go the owners of host names, and
 * the services with their copies and turns. It is pure.
 */
@NullMarked
package org.bolabaden.outrider.features.fleet.routing.services;

import org.jspecify.annotations.NullMarked;
