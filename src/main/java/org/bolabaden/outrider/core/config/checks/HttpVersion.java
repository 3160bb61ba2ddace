package org.bolabaden.outrider.core.config.checks;

/** The HTTP version that a check uses. */
public enum HttpVersion {
    /** HTTP/1.1, with one request on each connection. */
    HTTP_1_1("1.1"),
    /** HTTP/2, negotiated in the TLS handshake, or used with prior knowledge if there is no TLS. */
    HTTP_2("2");

    private final String word;

    HttpVersion(String word) {
        this.word = word;
    }

    public String word() {
        return word;
    }
}
