package org.bolabaden.outrider.endtoend.rig;

import java.util.Map;
import java.util.TreeMap;

/** A request that a client sends. Its path goes out as it is written. */
public record ClientRequest(
        String method, boolean tls, String host, int port, String path, Map<String, String> headers) {
    private static final String CERTIFICATE = "X-With-Certificate";
    /** A GET of a URL such as {@code https://shop.example.org/cart}. */
    public static ClientRequest of(String url) {
        boolean tls = url.startsWith("https://");
        String[] parts = url.substring(url.indexOf("//") + 2).split("/", 2);
        String[] authority = parts[0].split(":");
        int port = authority.length > 1 ? Integer.parseInt(authority[1]) : tls ? 443 : 80;
        return new ClientRequest("GET", tls, authority[0], port, "/" + (parts.length > 1 ? parts[1] : ""), Map.of());
    }

    public ClientRequest with(String header, String value) {
        Map<String, String> more = new TreeMap<>(headers);
        more.put(header, value);
        return new ClientRequest(method, tls, host, port, path, more);
    }

    public ClientRequest by(String otherMethod) {
        return new ClientRequest(otherMethod, tls, host, port, path, headers);
    }

    /** With the session of the {@link AuthServer} and the password for basicAuth. */
    public ClientRequest loggedIn() {
        return with("Cookie", AuthServer.SESSION).with("Authorization", AuthServer.BASIC_LOGIN);
    }

    /**
     * On a connection that presents the clients' client certificate. A header says so, and so a report of the request
     * does.
     */
    public ClientRequest withCertificate() {
        return with(CERTIFICATE, "yes");
    }

    boolean hasCertificate() {
        return headers.containsKey(CERTIFICATE);
    }

    HttpMessage message() {
        Map<String, String> all = new TreeMap<>(headers);
        all.putIfAbsent("Host", authority());
        return new HttpMessage(method + " " + path + " HTTP/1.1", all, "");
    }

    private String authority() {
        return port == (tls ? 443 : 80) ? host : host + ":" + port;
    }

    @Override
    public String toString() {
        return method
                + (tls ? " https://" : " http://")
                + authority()
                + path
                + (headers.isEmpty() ? "" : " " + headers);
    }
}
