package org.bolabaden.outrider.cli.checktraefik;

import java.io.EOFException;
import java.io.IOException;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocketFactory;
import javax.net.ssl.TrustManager;
import javax.net.ssl.X509TrustManager;

/** A GET on a connection of its own. */
final class RepeatedHttpRequest implements RepeatedRequest {
    /** What a browser acts on. */
    private static final List<String> TOLD = List.of("location", "www-authenticate", "strict-transport-security");

    private static final SSLSocketFactory TLS = trustingAnybody();

    private final int port;
    private final boolean tls;
    private final String host;
    private final String path;
    private int from = 100;
    private String header = "";
    private boolean keepsCookie;

    private RepeatedHttpRequest(int port, boolean tls, String url) {
        this.port = port;
        this.tls = tls;
        this.host = url.substring(0, url.indexOf('/'));
        this.path = url.substring(url.indexOf('/'));
    }

    static RepeatedHttpRequest http(int port, String url) {
        return new RepeatedHttpRequest(port, false, url);
    }

    static RepeatedHttpRequest https(int port, String url) {
        return new RepeatedHttpRequest(port, true, url);
    }

    /** The client is 10.8.0.{@code number}. */
    RepeatedHttpRequest from(int number) {
        from = number;
        return this;
    }

    /** With a name and a password, as {@code name:password}. */
    RepeatedHttpRequest as(String credentials) {
        return with("Authorization: Basic "
                + Base64.getEncoder().encodeToString(credentials.getBytes(StandardCharsets.US_ASCII)));
    }

    RepeatedHttpRequest with(String someHeader) {
        header = someHeader + "\r\n";
        return this;
    }

    /** Sends the cookie that it got last. */
    RepeatedHttpRequest keepingTheCookie() {
        keepsCookie = true;
        return this;
    }

    @Override
    public String ask(Loopback network) throws IOException {
        try (Socket plain = network.connect(from, port);
                Socket socket = tls ? TLS.createSocket(plain, host, port, true) : plain) {
            socket.getOutputStream()
                    .write(("GET " + path + " HTTP/1.1\r\nHost: " + host + "\r\n" + header
                                    + "Connection: close\r\n\r\n")
                            .getBytes(StandardCharsets.US_ASCII));
            return network.translateBack(
                    told(new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8)));
        }
    }

    /** The status, who served, and the headers that matter: {@code 200 node1}. */
    private String told(String response) throws IOException {
        int end = response.indexOf("\r\n\r\n");
        if (end < 0) {
            throw new EOFException("closed without an answer");
        }
        List<String> headers = response.substring(0, end).lines().skip(1).toList();
        if (keepsCookie) {
            headers.stream()
                    .filter(line -> line.toLowerCase(Locale.ROOT).startsWith("set-cookie: "))
                    .findFirst()
                    .ifPresent(line -> with(
                            "Cookie: " + line.substring("set-cookie: ".length()).split(";")[0]));
        }
        String status = response.substring("HTTP/1.1 ".length(), "HTTP/1.1 200".length());
        String page = response.substring(end + 4).lines().findFirst().orElse("");
        String served = page.startsWith("<") ? "" : page;
        return (served.startsWith(status) ? served : (status + " " + served).strip())
                + headers.stream()
                        .filter(line -> TOLD.contains(line.split(":")[0].toLowerCase(Locale.ROOT)))
                        .map(line -> ", " + line)
                        .collect(Collectors.joining());
    }

    private static SSLSocketFactory trustingAnybody() {
        try {
            SSLContext context = SSLContext.getInstance("TLS");
            context.init(null, new TrustManager[] {new Trusting()}, null);
            return context.getSocketFactory();
        } catch (GeneralSecurityException impossible) {
            throw new AssertionError(impossible);
        }
    }

    /** The proxies' certificates are not the subject here. */
    private static final class Trusting implements X509TrustManager {
        @Override
        public void checkClientTrusted(X509Certificate[] chain, String type) {}

        @Override
        public void checkServerTrusted(X509Certificate[] chain, String type) {}

        @Override
        public X509Certificate[] getAcceptedIssuers() {
            return new X509Certificate[0];
        }
    }

    @Override
    public String toString() {
        return (tls ? "https " : "http ") + host + path + " "
                + Arrays.toString(header.strip().split(" ")) + " from " + from;
    }
}
