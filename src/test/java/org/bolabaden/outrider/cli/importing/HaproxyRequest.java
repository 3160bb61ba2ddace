package org.bolabaden.outrider.cli.importing;

import java.util.ArrayList;
import java.util.List;
import org.bolabaden.outrider.endtoend.rig.ClientRequest;
import org.bolabaden.outrider.oracle.Dice;

/**
 * A request of a comparison with HAProxy.
 *
 * @param tcp whether it goes to the port of the tcp services
 */
record HaproxyRequest(String from, ClientRequest request, boolean tcp) {
    /** The office, the LAN and a stranger. */
    private static final List<String> CLIENTS = List.of("127.0.1.1", "127.0.2.2", "127.0.3.3");

    private static final List<String> HOSTS = List.of(
            "shop.example.org",
            "blog.example.org",
            "example.org",
            "shop.example.net",
            "other.example.org",
            "a.shop.example.org",
            "myexample.org",
            "example.org.test",
            "shop.test");
    private static final List<String> PATHS = List.of(
            "/",
            "/page?a=1",
            "/api",
            "/api/",
            "/api/users",
            "/api/v1/users",
            "/apiary",
            "/admin",
            "/admin/",
            "/admin/users",
            "/admin.php",
            "/ADMIN/users",
            "/health",
            "/health/",
            "/health?stats",
            "/old/api/x",
            "/.well-known/acme-challenge/token");

    /** Random ones, the same for a seed. */
    static List<HaproxyRequest> of(long seed, String file, int count) {
        Dice dice = new Dice(seed);
        List<HaproxyRequest> requests = new ArrayList<>();
        boolean https = file.contains(":443 ssl");
        boolean http = file.contains(":80\n") || https;
        for (int left = http ? count : 0; left > 0; left--) {
            // Most requests are for the hosts that the rules name.
            String host = dice.pick(dice.chance(60) ? HOSTS.subList(0, 4) : HOSTS);
            ClientRequest request =
                    ClientRequest.of((https && dice.chance(65) ? "https://" : "http://") + host + dice.pick(PATHS));
            request = dice.chance(50) ? request.loggedIn() : request;
            request = dice.chance(25) ? request.with("X-Role", "admin") : request;
            requests.add(new HaproxyRequest(dice.pick(CLIENTS), dice.chance(10) ? request.by("POST") : request, false));
        }
        String scheme = file.matches("(?s).*(ssl_sni|\\{\\{tcp}} ssl).*") ? "https://" : "http://";
        for (String host : file.contains("{{tcp}}") ? HOSTS.subList(0, 7) : List.<String>of()) {
            CLIENTS.forEach(
                    from -> requests.add(new HaproxyRequest(from, ClientRequest.of(scheme + host + "/"), true)));
        }
        return requests;
    }

    /**
     * Our edges refuse a protected path in other letters, whatever the original did. The manual says so, and no comment
     * does.
     */
    boolean respellsAPath() {
        return request.path().startsWith("/ADMIN");
    }

    HaproxyRequest byHttps() {
        return new HaproxyRequest(
                from,
                new ClientRequest(request.method(), true, request.host(), 443, request.path(), request.headers()),
                false);
    }
}
