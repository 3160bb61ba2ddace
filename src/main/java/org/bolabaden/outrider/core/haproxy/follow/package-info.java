/**
 * Makes services of a running HAProxy's backends. In come the reconcile loop's last reading, haproxy.cfg and the
 * entries of services.yaml; out go the services, and what HAProxy's own checks say. It sends HAProxy no command, and
 * guesses no host name, path or protocol.
 */
@NullMarked
package org.bolabaden.outrider.core.haproxy.follow;

import org.jspecify.annotations.NullMarked;
