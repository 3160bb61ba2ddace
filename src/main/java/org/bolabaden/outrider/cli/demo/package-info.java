/**
 * The demonstration: three nodes on loopback addresses of this machine, each with a real Traefik or HAProxy, a sidecar
 * and backends. One command starts, supervises and stops all of them, and a Redis with Sentinels. Its tour prints only
 * results that it has observed.
 */
@NullMarked
package org.bolabaden.outrider.cli.demo;

import org.jspecify.annotations.NullMarked;
