package org.bolabaden.outrider.apply.certificates.order;

import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpClientOptions;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.RequestOptions;
import io.vertx.core.net.SocketAddress;
import java.io.IOException;
import java.net.InetAddress;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.bolabaden.outrider.fleet.traefik.ChallengeRouters;
import org.bolabaden.outrider.support.http.HttpCaller;
import org.bolabaden.outrider.support.names.HostResolver;

/**
 * Fetches an HTTP-01 token as an authority does: on port 80, and after a redirect by HTTPS without verifying the
 * certificate.
 *
 * @param lookup public DNS, as this node sees it
 * @param patience how long the nodes may take to hear of an order, and their proxies to follow
 */
record TokenFetcher(HttpCaller web, HostResolver.Lookup lookup, int port, Duration patience) {
    private static final Duration DEADLINE = Duration.ofSeconds(5);
    private static final int LONGEST_ANSWER = 512;
    private static final int HTTP = 80;
    private static final int HTTPS = 443;

    /**
     * An address that did not return the expected token.
     *
     * @param answered whether any response came from it
     */
    record Miss(InetAddress address, boolean answered, String what) {}

    static TokenFetcher ofTheMachine(Vertx vertx) {
        return new TokenFetcher(
                new HttpCaller(vertx, DEADLINE, LONGEST_ANSWER),
                HostResolver.Lookup.ofTheMachine(),
                HTTP,
                Duration.ofSeconds(15));
    }

    List<InetAddress> addresses(String name) throws IOException, InterruptedException {
        return lookup.of(name);
    }

    /** Fetches the token from all addresses at once, and returns those that failed. */
    List<Miss> misses(String name, List<InetAddress> addresses, String token, String expected)
            throws InterruptedException {
        Map<InetAddress, Future<HttpCaller.Answer>> asked = new LinkedHashMap<>();
        addresses.forEach(address -> asked.put(address, fetch(name, address, token)));
        List<Miss> misses = new ArrayList<>();
        for (Map.Entry<InetAddress, Future<HttpCaller.Answer>> one : asked.entrySet()) {
            try {
                HttpCaller.Answer answer = HttpCaller.await(one.getValue(), DEADLINE);
                if (answer.status() != 200) {
                    misses.add(new Miss(one.getKey(), true, "it answered " + answer.status()));
                } else if (!answer.body().strip().equals(expected)) {
                    misses.add(new Miss(one.getKey(), true, "it answered 200, but not with this node's token"));
                }
            } catch (IOException silent) {
                misses.add(new Miss(one.getKey(), false, "there is no answer"));
            }
        }
        return misses;
    }

    private Future<HttpCaller.Answer> fetch(String name, InetAddress address, String token) {
        return send("http", name, address, port, token)
                .compose(answer -> answer.status() / 100 == 3
                        ? send("https", name, address, HTTPS, token).otherwise(answer)
                        : Future.succeededFuture(answer));
    }

    private Future<HttpCaller.Answer> send(String scheme, String name, InetAddress address, int at, String token) {
        RequestOptions request = HttpCaller.request(
                        HttpMethod.GET, URI.create(scheme + "://" + name + ChallengeRouters.PATH + token))
                .setServer(SocketAddress.inetSocketAddress(at, HostResolver.text(address)));
        return web.send(request, "", new HttpClientOptions().setTrustAll(true).setVerifyHost(false));
    }
}
