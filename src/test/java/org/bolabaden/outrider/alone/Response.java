package org.bolabaden.outrider.alone;

/** What one HAProxy gave a client. The server is negative unless a page came. */
record Response(Outcome outcome, int server) {
    static final Response NONE = new Response(Outcome.FAILED, -1);
    static final String SERVER_HEADER = "x-server: ";

    static Response of(String head) {
        int at = head.indexOf(SERVER_HEADER);
        return new Response(Outcome.of(head), at < 0 ? -1 : head.charAt(at + SERVER_HEADER.length()) - '0');
    }
}
