package org.bolabaden.outrider.core.config.routes;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The request headers by which a node tells the next one how a request has come.
 *
 * <p>A node without the container passes a request on with one hop more, and passes on none that has made two. So no
 * request passes more than three nodes, whatever the nodes believe of each other.
 *
 * <p>A client can send these headers too. They count only in a request that has a {@link #SECRET} or a {@link #NODE},
 * or that comes from another node's address.
 */
public final class HopHeaders {
    /** The header that counts the hops. */
    public static final String HEADER = "X-Outrider-Hop";

    /**
     * The header that names the host for which the hops were counted. forwardAuth copies all headers into its own
     * request, which is for another host and has made no hop yet. Without this header, the count holds for every host.
     */
    public static final String FOR = "X-Outrider-For";

    /** The status that a node without the container returns for a request that has no hops left. */
    public static final int ABSENT = 418;

    /** The hop count of a request that was forwarded once. */
    public static final String FIRST = "1";

    /** The hop count at which a request is not forwarded again. A check sends it in order to test a single node. */
    public static final String LAST = "2";

    /**
     * The header that says how the client's address was handled: {@link #OF_CLIENT}, {@link #OF_PRIVATE},
     * {@link #OF_NODE}, or the IP allow list that the first node has applied. Every release overwrites the header at
     * the first node, so a client cannot forge it.
     */
    public static final String LIST = "X-Outrider-List";

    /** The value of X-Outrider-List when the PROXY protocol carries the client's address, and that is public. */
    public static final String OF_CLIENT = "visitor";

    /**
     * The value of X-Outrider-List when the PROXY protocol carries the client's address, and that is private but not a
     * node's.
     */
    public static final String OF_PRIVATE = "private";

    /** The value of X-Outrider-List when the client is a node itself, so the owner rightly sees a node's address. */
    public static final String OF_NODE = "node";

    /**
     * The header with the sender's {@link HopSecret}. HTTP forbids a proxy to pass this header on, so Traefik's rules
     * see it and the application does not, which might show it to a client. No client has a use for it in a request.
     */
    public static final String SECRET = "Proxy-Authenticate";

    /** The beginning of the value of {@link #SECRET}. */
    public static final String SECRET_PREFIX = "Outrider ";

    /**
     * The value of {@link #SECRET} on a request that has been held. It is no node's secret, so it opens nothing. It has
     * the prefix, so a request that came from another node still meets the limit of hops and the guards.
     */
    public static final String RELEASED = SECRET_PREFIX + "released";

    /**
     * The header with the {@linkplain HopSecret#tag tag} of the sender on the hop by headers, since Traefik cannot send
     * a {@link #SECRET}.
     */
    public static final String NODE = "X-Outrider-Node";

    private HopHeaders() {}

    /** Returns the headers for a request of Outrider's own that must be answered by a single node and not forwarded. */
    public static Map<String, String> ofLastHop(
            String host, ClientIpRequirements requirements, Optional<HopSecret> secret) {
        Map<String, String> headers = new LinkedHashMap<>();
        headers.put(HEADER, LAST);
        headers.put(FOR, host);
        secret.ifPresent(own -> headers.put(SECRET, own.header()));
        if (requirements.matter()) {
            headers.put(LIST, requirements.forwarded() ? OF_NODE : requirements.listHeader());
        }
        return headers;
    }

    /** Returns the value of {@link #LIST} that says that these allowed address ranges were applied. */
    public static String list(List<String> allowed) {
        return String.join(",", allowed);
    }
}
