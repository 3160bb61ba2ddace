package org.bolabaden.outrider.support.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import org.bolabaden.outrider.support.process.Opened;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class HttpExchangeTest {

    @AutoClose
    private final Opened open = new Opened();

    /** Returns an exchange whose server has sent this text, and no more. */
    private HttpExchange answering(String response) throws IOException {
        try (ServerSocket listener = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            HttpExchange exchange = new HttpExchange(new Socket(listener.getInetAddress(), listener.getLocalPort()));
            Socket server = listener.accept();
            open.add(exchange);
            open.add(server);
            server.getOutputStream().write(response.getBytes(StandardCharsets.UTF_8));
            server.shutdownOutput();
            return exchange;
        }
    }

    @Test
    void earlyHintsAreNotTheResponse() throws IOException {
        HttpExchange exchange = answering(
                "HTTP/1.1 103 Early Hints\r\nLink: </a>\r\n\r\nHTTP/1.1 502 Bad\r\nx-a: 1\r\nX-A: 2\r\n\r\nbody");

        assertThat(exchange.send("GET", "/", Map.of(), new byte[0])).isEqualTo(502);
        assertThat(exchange.values("X-a")).containsExactly("1", "2");
        assertThat(exchange).hasContent("body");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "s3cret\r\n\r\n",
                "HTTP/1.1 200 OK\r\ns3cret\r\n\r\n",
                "HTTP/1.1 200 OK\r\nContent-Length: s3cret\r\n\r\n",
                "HTTP/1.1 200 OK\r\nTransfer-Encoding: chunked\r\n\r\ns3cret\r\n"
            })
    void anInvalidResponseIsNotQuoted(String response) throws IOException {
        HttpExchange exchange = answering(response);

        assertThatThrownBy(() -> {
                    exchange.send("GET", "/", Map.of(), new byte[0]);
                    exchange.readAllBytes();
                })
                .isInstanceOf(IOException.class)
                .hasMessage("Invalid Http response")
                .hasNoCause();
    }

    @Test
    void aPathCannotAddAHeader() throws IOException {
        HttpExchange exchange = answering("HTTP/1.1 200 OK\r\n\r\n");

        assertThatThrownBy(() -> exchange.send("GET", "/\r\nHost:other", Map.of(), new byte[0]))
                .isInstanceOf(IllegalArgumentException.class);
    }
}
