/**
 * Whole nodes, from outside: each has a network namespace, a real Traefik, an Outrider and, if the test wants it, a
 * real HAProxy. Applications, auth servers and clients run in the test's process, on sockets that belong to those
 * namespaces. No traffic leaves the namespaces. {@link org.bolabaden.outrider.endtoend.rig.Fleet} is the place to
 * begin.
 */
package org.bolabaden.outrider.endtoend.rig;
