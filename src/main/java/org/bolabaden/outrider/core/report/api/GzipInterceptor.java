package org.bolabaden.outrider.core.report.api;

import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.ext.Provider;
import jakarta.ws.rs.ext.WriterInterceptor;
import jakarta.ws.rs.ext.WriterInterceptorContext;
import java.io.IOException;
import java.util.Locale;
import java.util.zip.GZIPOutputStream;

/**
 * Compresses the responses that are marked {@link Gzipped}. The server's own compression is not used, because it probes
 * for Brotli and loads a native library to do so.
 */
@Gzipped
@Provider
public class GzipInterceptor implements WriterInterceptor {
    private final HttpHeaders request;

    GzipInterceptor(@Context HttpHeaders request) {
        this.request = request;
    }

    @Override
    public void aroundWriteTo(WriterInterceptorContext context) throws IOException {
        context.getHeaders().putSingle("Vary", "Accept-Encoding");
        String taken = request.getHeaderString("Accept-Encoding");
        if (taken == null || !takesGzip(taken)) {
            context.proceed();
            return;
        }
        context.getHeaders().putSingle("Content-Encoding", "gzip");
        GZIPOutputStream out = new GZIPOutputStream(context.getOutputStream());
        context.setOutputStream(out);
        context.proceed();
        // Finish instead of close, because the server closes the underlying stream.
        out.finish();
    }

    /** Returns whether an Accept-Encoding header allows gzip. A weight of {@code q=0} refuses it. */
    static boolean takesGzip(String accepted) {
        for (String encoding : accepted.toLowerCase(Locale.ROOT).split(",", -1)) {
            String[] parts = encoding.strip().split("\\s*;\\s*", 2);
            if (parts[0].equals("gzip")) {
                return parts.length == 1 || !parts[1].matches("q=0(\\.0*)?");
            }
        }
        return false;
    }
}
