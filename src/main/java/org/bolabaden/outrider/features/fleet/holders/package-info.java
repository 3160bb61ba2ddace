/**
 * Keeps who holds each port, and each name of containers that do not all say {@code pool}. Rivals for any
 * other host name have a stored {@link org.bolabaden.outrider.features.fleet.holders.ClaimRank}.
 *
 * <p>In come the stored {@link org.bolabaden.outrider.features.fleet.holders.HolderRecord}s of this node and of its peers, the
 * containers that ask for their places, and the results of checks. Out go the records to store and to tell, the
 * containers that are refused, and the copy that has the turn. The package is pure. Time only ends a pause between two turns.
 * It never moves clients, and nor does one node that has lost sight of another.
 */
@NullMarked
package org.bolabaden.outrider.features.fleet.holders;

import org.jspecify.annotations.NullMarked;
