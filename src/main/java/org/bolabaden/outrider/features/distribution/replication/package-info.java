/**
 * Distributes the registry between peers, for {@code method: peers} in distribution.yaml.
 *
 * <p>Each edit that loads becomes a numbered version of the registry. A node fetches the highest
 * version among its peers and overwrites its own files with it, so the next edit can be made on any node. A file with a
 * local edit that could be lost is first saved as a conflict copy.
 */
@NullMarked
package org.bolabaden.outrider.features.distribution.replication;

import org.jspecify.annotations.NullMarked;
