package org.bolabaden.outrider.oracle.exposure;

/**
 * One client's request for a site at one node.
 *
 * @param name the site's host, its alias, or its per-node name
 */
record Visit(Site site, Client client, int node, String name, String path) {
    /** The same client and path, under the site's own host at the copy's node. */
    Visit atHomeOf(Copy copy) {
        return new Visit(site, client, copy.node(), site.host(), path);
    }

    @Override
    public String toString() {
        return "%s asks node %d for %s%s".formatted(client, node, name, path);
    }
}
