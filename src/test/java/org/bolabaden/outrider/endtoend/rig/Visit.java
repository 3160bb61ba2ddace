package org.bolabaden.outrider.endtoend.rig;

import java.util.Map;
import java.util.TreeMap;

/** A request that a client sends. Its path goes out as it is written. */
public record Visit(String method, boolean tls, String host, int port, String path, Map<String, String> headers) {
    private static final String CERTIFICATE = "X-With-Certificate";
    /** A GET of a URL such as {@code https://shop.example.org/cart}. */
    public static Visit of(String url) {
        boolean tls = url.startsWith("https://");
        String[] parts = url.substring(url.indexOf("//") + 2).split("/", 2);
        String[] authority = parts[0].split(":");
        int port = authority.length > 1 ? Integer.parseInt(authority[1]) : tls ? 443 : 80;
        return new Visit("GET", tls, authority[0], port, "/" + (parts.length > 1 ? parts[1] : ""), Map.of());
    }

    public Visit with(String header, String value) {
        Map<String, String> more = new TreeMap<>(headers);
        more.put(header, value);
        return new Visit(method, tls, host, port, path, more);
    }

    public Visit by(String otherMethod) {
        return new Visit(otherMethod, tls, host, port, path, headers);
    }

    /** With the session of the {@link LoginServer} and the password for basicAuth. */
    public Visit loggedIn() {
        return with("Cookie", LoginServer.SESSION).with("Authorization", LoginServer.BASIC_LOGIN);
    }

    /**
     * On a connection that presents the clients' client certificate. A header says so, and so a report of the request
     * does.
     */
    public Visit withCertificate() {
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
