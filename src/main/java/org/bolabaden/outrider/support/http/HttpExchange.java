package org.bolabaden.outrider.support.http;

import java.io.IOException;
import java.io.InputStream;
import java.net.Socket;
import java.nio.charset.CodingErrorAction;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.apache.hc.core5.http.ClassicHttpRequest;
import org.apache.hc.core5.http.ClassicHttpResponse;
import org.apache.hc.core5.http.ConnectionClosedException;
import org.apache.hc.core5.http.Header;
import org.apache.hc.core5.http.HttpException;
import org.apache.hc.core5.http.HttpStatus;
import org.apache.hc.core5.http.MalformedChunkCodingException;
import org.apache.hc.core5.http.MessageConstraintException;
import org.apache.hc.core5.http.TruncatedChunkException;
import org.apache.hc.core5.http.config.Http1Config;
import org.apache.hc.core5.http.impl.io.DefaultBHttpClientConnection;
import org.apache.hc.core5.http.io.entity.ByteArrayEntity;
import org.apache.hc.core5.http.message.BasicClassicHttpRequest;
import org.apache.hc.core5.http.message.MessageSupport;

/**
 * An HTTP/1.1 request and its response, whose body is read as a stream. HttpCore speaks the protocol. The caller brings
 * the socket, since each has its own rules for addresses and TLS. On a kept connection, the next request may follow once
 * the body has been read to its end.
 */
public final class HttpExchange extends InputStream {
    /** The size of the headers that all of Outrider's clients take, as the hop does. */
    public static final int MAX_HEADER_BYTES = 64 * 1024;

    private static final int MAX_HEADERS = 256;
    // The library's messages quote the server, which may repeat a secret.
    private static final String INVALID = "Invalid Http response";

    private final Socket socket;
    private final DefaultBHttpClientConnection connection = new DefaultBHttpClientConnection(
            Http1Config.custom()
                    .setMaxLineLength(MAX_HEADER_BYTES)
                    .setMaxHeaderCount(MAX_HEADERS)
                    .build(),
            null,
            StandardCharsets.ISO_8859_1.newEncoder().onUnmappableCharacter(CodingErrorAction.REPLACE));
    private final Map<String, List<String>> headers = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
    private final byte[] octet = new byte[1];
    private InputStream content = InputStream.nullInputStream();

    /** The response has more or longer headers than Outrider reads. Browsers may take them. */
    public static final class TooLongException extends IOException {
        private static final long serialVersionUID = 1L;

        TooLongException() {
            super(INVALID);
        }
    }

    /** Takes a connected socket over. */
    public HttpExchange(Socket socket) {
        this.socket = socket;
    }

    /**
     * Sends the request and waits for the response's headers. The server is asked to close the connection afterwards,
     * unless the given headers say otherwise.
     *
     * @return the response's status; its body can then be read from this stream
     * @throws IllegalArgumentException if the path has a space or a control character
     */
    public int send(String method, String path, Map<String, String> headers, byte[] body) throws IOException {
        if (path.chars().anyMatch(c -> c <= ' ')) {
            throw new IllegalArgumentException("a path with a space or a control character");
        }
        String target = new String(path.getBytes(StandardCharsets.UTF_8), StandardCharsets.ISO_8859_1);
        ClassicHttpRequest request = new BasicClassicHttpRequest(method, null, null, target);
        request.setHeader("Connection", "close");
        headers.forEach(request::setHeader);
        if (!method.equals("GET")) {
            request.setHeader("Content-Length", body.length);
            request.setEntity(new ByteArrayEntity(body, null));
        }
        try {
            connection.bind(socket);
            connection.sendRequestHeader(request);
            if (request.getEntity() != null) {
                connection.sendRequestEntity(request);
            }
            connection.flush();
            return receive(method);
        } catch (MessageConstraintException tooLong) {
            throw new TooLongException();
        } catch (HttpException other) {
            throw new IOException(INVALID);
        }
    }

    private int receive(String method) throws IOException, HttpException {
        ClassicHttpResponse response = connection.receiveResponseHeader();
        while (response.getCode() == HttpStatus.SC_CONTINUE || response.getCode() == HttpStatus.SC_EARLY_HINTS) {
            response = connection.receiveResponseHeader();
        }
        headers.clear();
        for (Header header : response.getHeaders()) {
            headers.computeIfAbsent(header.getName(), _ -> new ArrayList<>()).add(header.getValue());
        }
        content = InputStream.nullInputStream();
        if (MessageSupport.canResponseHaveBody(method, response)) {
            connection.receiveResponseEntity(response);
            content = response.getEntity().getContent();
        }
        return response.getCode();
    }

    /** Returns a header of the response. */
    public Optional<String> header(String name) {
        return values(name).stream().findFirst();
    }

    /** Returns each value of a header that the response may repeat. */
    public List<String> values(String name) {
        return headers.getOrDefault(name, List.of());
    }

    /** Returns all headers of the response, by names that are compared without regard to case. */
    Map<String, List<String>> headers() {
        return headers;
    }

    @Override
    public int read() throws IOException {
        return read(octet, 0, 1) < 0 ? -1 : octet[0] & 0xff;
    }

    @Override
    public int read(byte[] into, int offset, int length) throws IOException {
        try {
            return length == 0 ? 0 : content.read(into, offset, length);
        } catch (ConnectionClosedException | TruncatedChunkException cut) {
            throw new IOException("Premature EOF");
        } catch (MalformedChunkCodingException | MessageConstraintException other) {
            throw new IOException(INVALID);
        }
    }

    /** Closes the socket without reading the rest of the body. */
    @Override
    public void close() throws IOException {
        socket.close();
    }
}
