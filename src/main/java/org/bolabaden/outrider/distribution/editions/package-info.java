/**
 * Distributes the registry between peers, for {@code method: peers} in distribution.yaml.
 *
 * <p>Each edit that loads becomes an edition, and a node takes the greatest edition that a peer has. It writes that
 * edition's files where its own are, so the next edit can be made on any node. A file that has an edit which the new
 * edition does not descend from is kept beside it as a conflict copy.
 */
@NullMarked
package org.bolabaden.outrider.distribution.editions;

import org.jspecify.annotations.NullMarked;
