package org.bolabaden.outrider.support.http;

import java.io.Closeable;
import java.io.IOException;

/** A blocking connection that carries HTTP requests and their responses. */
public interface BlockingConnection extends Closeable {
    /**
     * Blocks until bytes arrive, and reads them.
     *
     * @return how many bytes were read, or -1 if the other end has closed the connection
     * @throws java.net.SocketTimeoutException when nothing arrives in time
     */
    int read(byte[] into) throws IOException;

    void write(byte[] bytes) throws IOException;
}
