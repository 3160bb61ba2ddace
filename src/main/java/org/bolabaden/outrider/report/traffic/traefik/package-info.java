/** Counts the clients' requests of each service by Traefik's metrics. */
@NullMarked
package org.bolabaden.outrider.report.traffic.traefik;

import org.jspecify.annotations.NullMarked;
