package org.bolabaden.outrider.alone;

/** What a client got. The server's response says whether it was slow, so a busy machine changes no outcome. */
enum Outcome {
    /** The page's usual response, which for a broken page is an error. */
    SERVED,
    SLOW,
    FAILED;

    final String header = "x-outcome: " + name();

    static Outcome of(String response) {
        return response.contains(SERVED.header) ? SERVED : response.contains(SLOW.header) ? SLOW : FAILED;
    }
}
