package org.bolabaden.outrider.alone;

/**
 * What one HAProxy gave a client. The server is negative unless a page came.
 *
 * @param rateLimited whether a server's {@link RateLimit} has refused the request
 */
record Response(Outcome outcome, int server, boolean rateLimited) {
    static final Response NONE = new Response(Outcome.FAILED, -1, false);
    static final String SERVER_HEADER = "x-server: ";

    static Response of(String head) {
        int at = head.indexOf(SERVER_HEADER);
        return new Response(
                Outcome.of(head),
                at < 0 ? -1 : head.charAt(at + SERVER_HEADER.length()) - '0',
                head.contains(RateLimit.REASON));
    }
}
