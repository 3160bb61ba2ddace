package org.bolabaden.outrider.features.certificates.order.acme;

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
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ThreadLocalRandom;
import org.bolabaden.outrider.features.fleet.traefik.AcmeChallengeRelayRouters;
import org.bolabaden.outrider.support.http.VertxHttpClient;
import org.bolabaden.outrider.support.names.HostResolver;
import org.bolabaden.outrider.support.names.SiteNameLookup;

/**
 * Fetches an HTTP-01 token as a CA does: on port 80, and after a redirect by HTTPS without verifying the
 * certificate.
 *
 * @param lookup public DNS, as this node sees it
 * @param timeout how long the nodes may take to hear of an order, and their proxies to follow
 */
public record Http01TokenFetcher(VertxHttpClient http, HostResolver.Lookup lookup, int port, Duration timeout) {
    private static final Duration DEADLINE = Duration.ofSeconds(5);
    private static final int MAX_RESPONSE = 512;
    private static final int TOKEN_BYTES = 24;
    private static final int HTTP = 80;
    private static final int HTTPS = 443;

    /**
     * An address that did not return the expected token.
     *
     * @param status the status of its response; 0 if none came
     * @param redirected whether it redirected the request to HTTPS
     */
    public record Miss(InetAddress address, int status, boolean redirected) {
        boolean answered() {
            return status != 0;
        }
    }

    private record Fetched(VertxHttpClient.Response response, boolean redirected) {}

    public static Http01TokenFetcher ofTheMachine(Vertx vertx) {
        return new Http01TokenFetcher(
                new VertxHttpClient(vertx, DEADLINE, MAX_RESPONSE),
                SiteNameLookup.ofTheMachine(),
                HTTP,
                Duration.ofSeconds(15));
    }

    /** Returns the time in which the proxies have usually loaded new routers. */
    public Duration loading() {
        return timeout.dividedBy(3);
    }

    /** Returns the name's addresses, or none if it has none or the lookup fails. */
    public List<InetAddress> addresses(String name) throws InterruptedException {
        try {
            return lookup.of(name).stream().distinct().toList();
        } catch (IOException unknown) {
            return List.of();
        }
    }

    /** Fetches a token from all addresses at once, and returns those that did not answer for the account. */
    List<Miss> misses(String name, List<InetAddress> addresses, String thumbprint) throws InterruptedException {
        // Each test uses a new token, so that no cache in front of the nodes repeats an earlier 404.
        byte[] random = new byte[TOKEN_BYTES];
        ThreadLocalRandom.current().nextBytes(random);
        String token = Base64.getUrlEncoder().withoutPadding().encodeToString(random);
        Map<InetAddress, Future<Fetched>> asked = new LinkedHashMap<>();
        addresses.forEach(address -> asked.put(address, fetch(name, address, token)));
        List<Miss> misses = new ArrayList<>();
        for (Map.Entry<InetAddress, Future<Fetched>> one : asked.entrySet()) {
            try {
                Fetched got = VertxHttpClient.await(one.getValue(), DEADLINE.multipliedBy(2));
                if (got.response().status() != 200
                        || !got.response().body().strip().equals(token + "." + thumbprint)) {
                    misses.add(new Miss(one.getKey(), got.response().status(), got.redirected()));
                }
            } catch (IOException silent) {
                misses.add(new Miss(one.getKey(), 0, false));
            }
        }
        return misses;
    }

    private Future<Fetched> fetch(String name, InetAddress address, String token) {
        return send("http", name, address, port, token)
                .compose(response -> response.status() / 100 == 3
                        ? send("https", name, address, HTTPS, token)
                                .otherwise(response)
                                .map(last -> new Fetched(last, true))
                        : Future.succeededFuture(new Fetched(response, false)));
    }

    private Future<VertxHttpClient.Response> send(
            String scheme, String name, InetAddress address, int at, String token) {
        RequestOptions request = VertxHttpClient.request(
                        HttpMethod.GET, URI.create(scheme + "://" + name + AcmeChallengeRelayRouters.PATH + token))
                .setServer(SocketAddress.inetSocketAddress(at, HostResolver.text(address)));
        return http.send(request, "", new HttpClientOptions().setTrustAll(true).setVerifyHost(false));
    }
}
