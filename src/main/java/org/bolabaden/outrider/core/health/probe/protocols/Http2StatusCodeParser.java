package org.bolabaden.outrider.core.health.probe.protocols;

import io.netty.handler.codec.http2.Http2Headers;

/** The status in a block of HTTP/2 headers. */
final class Http2StatusCodeParser {
    private Http2StatusCodeParser() {}

    /** Returns the status code from 100 to 999, or 0 if the headers have no valid one. */
    static int of(Http2Headers headers) {
        CharSequence status = headers.status();
        return status != null && status.toString().matches("[1-9][0-9]{2}") ? Integer.parseInt(status.toString()) : 0;
    }
}
