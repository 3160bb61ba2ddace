package org.bolabaden.outrider.registry;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The request headers by which a node tells the next one how a request has come.
 *
 * <p>A node without the container passes a request on with one hop more, and passes on none that has made two. So no request passes
 * more than three nodes, whatever the nodes believe of each other.
 */
public final class Hops {
    /** The header that counts the hops. */
    public static final String HEADER = "X-Outrider-Hop";

    /**
     * The header that names the host for which the hops were counted. forwardAuth copies all headers into its own request, which is for
     * another host and has made no hop yet. Without this header the count holds for every host.
     */
    public static final String FOR = "X-Outrider-For";

    /** The status for a request that has made all its hops, at a node without a container for it. */
    public static final int ABSENT = 418;

    /** The count of the first hop. */
    public static final String FIRST = "1";

    /** The count of the last hop. A check sends it, and so asks one node alone. */
    public static final String LAST = "2";

    /**
     * The header that says how the visitor's address was taken care of: {@link #OF_VISITOR}, {@link #OF_PRIVATE}, {@link #OF_NODE}, or the address list that
     * the visitor's node has applied. Every release overwrites it at the first node, so a visitor cannot forge it.
     */
    public static final String LIST = "X-Outrider-List";

    /** In {@link #LIST}: the connection has the visitor's address by the PROXY protocol, and that is a public one. */
    public static final String OF_VISITOR = "visitor";

    /** The same for a private address that is not a node's. */
    public static final String OF_PRIVATE = "private";

    /** In {@link #LIST}: a node itself asks, so the owner is right to see a node's address. */
    public static final String OF_NODE = "node";

    private Hops() {}

    /** The headers with which Outrider asks one node alone for a route with those terms. */
    public static Map<String, String> ofLastHop(String host, AddressTerms terms) {
        Map<String, String> headers = new LinkedHashMap<>();
        headers.put(HEADER, LAST);
        headers.put(FOR, host);
        if (terms.matter()) {
            headers.put(LIST, terms.forwarded() ? OF_NODE : terms.ticket());
        }
        return headers;
    }

    /** The value of {@link #LIST} after these address ranges were applied. */
    public static String list(List<String> allowed) {
        return String.join(",", allowed);
    }
}
