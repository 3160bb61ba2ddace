package org.bolabaden.outrider.http;

import java.io.Closeable;
import java.io.IOException;

/** A connection that carries requests and their answers. */
public interface ByteConnection extends Closeable {
    /**
     * Waits for what comes next.
     *
     * @return how many bytes were read; -1: the other end has closed it
     * @throws java.net.SocketTimeoutException when nothing comes in time
     */
    int read(byte[] into) throws IOException;

    void write(byte[] bytes) throws IOException;
}
