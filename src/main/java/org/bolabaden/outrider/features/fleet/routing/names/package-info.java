/**
 * Lists every name and port that anything asks for, whether it is served or not. In come the services, the containers
 * and the routers, with what the decision has made of them; out goes one table. It is pure.
 */
@NullMarked
package org.bolabaden.outrider.features.fleet.routing.names;

import org.jspecify.annotations.NullMarked;
