package org.bolabaden.outrider.registry;

import java.util.List;

/**
 * How much a route cares for the visitor's address, where a request reaches it through another node.
 *
 * @param allowed the ranges of its one address list, which the first node can apply in the owner's place; empty: it has no such list
 * @param ownerOnly whether the owner itself has to see the visitor's address, so that the hop by headers will not do
 * @param forwarded whether it reads that address from X-Forwarded-For, which the owner keeps only from a node's own address
 */
public record AddressTerms(List<String> allowed, boolean ownerOnly, boolean forwarded) {
    public AddressTerms {
        allowed = List.copyOf(allowed);
    }

    /** Whether the owner has to refuse requests of nodes that have not taken care of the address. */
    public boolean matter() {
        return ownerOnly || forwarded || !allowed.isEmpty();
    }

    /** What a request that comes by headers must have in {@link Hops#LIST}; empty: nothing. */
    public String ticket() {
        return ownerOnly ? Hops.OF_NODE : Hops.list(allowed);
    }
}
