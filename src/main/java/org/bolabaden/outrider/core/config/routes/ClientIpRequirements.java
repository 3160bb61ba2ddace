package org.bolabaden.outrider.core.config.routes;

import java.util.List;

/**
 * How a route depends on the client's address when a request reaches it through another node. The owner is the node
 * that runs the route's container.
 *
 * @param allowed the ranges of the route's single IP allow list, which the first node can apply for the owner; empty if
 *     there is no such list
 * @param ownerOnly whether the owner itself must see the client's address, so that forwarding it in headers is not
 *     enough
 * @param forwarded whether the route reads the address from X-Forwarded-For, which the owner accepts only from a node's
 *     own address
 */
public record ClientIpRequirements(List<String> allowed, boolean ownerOnly, boolean forwarded) {
    public ClientIpRequirements {
        allowed = List.copyOf(allowed);
    }

    /**
     * Returns whether the route depends on the client's address. Its owner must then refuse requests from a node that
     * has neither passed on that address nor applied the route's IP allow list.
     */
    public boolean matter() {
        return ownerOnly || forwarded || !allowed.isEmpty();
    }

    /**
     * Returns the value of X-Outrider-List that the owner requires on the hop by headers: {@code node} if it must see
     * the client's address itself, else the route's allowed ranges, or "" if there are none.
     */
    public String listHeader() {
        return ownerOnly ? HopHeaders.OF_NODE : HopHeaders.list(allowed);
    }
}
