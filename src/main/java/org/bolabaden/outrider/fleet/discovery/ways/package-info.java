/**
 * Tests the connections from this node to the other nodes' entry points. The path to an entry point is called a
 * <i>way</i> here, and its test a <i>proof</i>.
 *
 * <p>In come addresses and the properties to test. Out goes what real connections have shown: where an address leads,
 * which source the other node sees, and whether this node's own proxies reach it. Nothing here knows of routes, and no
 * proof reaches an application.
 */
@NullMarked
package org.bolabaden.outrider.fleet.discovery.ways;

import org.jspecify.annotations.NullMarked;
