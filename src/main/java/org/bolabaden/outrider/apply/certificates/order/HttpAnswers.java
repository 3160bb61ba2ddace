package org.bolabaden.outrider.apply.certificates.order;

import java.io.IOException;
import java.net.InetAddress;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;
import org.bolabaden.outrider.fleet.traefik.ChallengeRouters;
import org.bolabaden.outrider.support.names.HostResolver;
import org.bolabaden.outrider.support.time.Deadline;

/**
 * Tests an ACME HTTP-01 challenge as the authority will, by fetching a token from each address that the name has in
 * DNS. Nothing has to be published: every node's {@link ChallengeListener} answers once that node has heard of the
 * order.
 */
final class HttpAnswers implements ChallengeAnswers {
    private static final Duration PAUSE = Duration.ofMillis(500);
    private static final int TOKEN_BYTES = 24;

    private final String name;
    private final String thumbprint;
    private final TokenFetcher fetcher;
    private final boolean insisting;

    /**
     * Prepares the self-test of the HTTP-01 challenge for one host name.
     *
     * @param insisting whether to order even if the test fails, as long as the authority might succeed: a dead node may
     *     stay in DNS forever, and many routers do not let a node reach its own public address
     */
    HttpAnswers(String name, String thumbprint, TokenFetcher fetcher, boolean insisting) {
        this.name = name;
        this.thumbprint = thumbprint;
        this.fetcher = fetcher;
        this.insisting = insisting;
    }

    @Override
    public String type() {
        return "http-01";
    }

    @Override
    public void rehearse() throws OrderException, InterruptedException {
        List<InetAddress> addresses = addresses();
        Deadline end = Deadline.after(fetcher.patience());
        List<TokenFetcher.Miss> misses = misses(addresses);
        while (!misses.isEmpty() && !end.hasPassed()) {
            Thread.sleep(PAUSE);
            misses = misses(misses.stream().map(TokenFetcher.Miss::address).toList());
        }
        boolean hasAChance = misses.size() < addresses.size() || misses.stream().noneMatch(TokenFetcher.Miss::answered);
        if (!misses.isEmpty() && !(insisting && hasAChance)) {
            throw failure(misses.getFirst());
        }
    }

    private List<InetAddress> addresses() throws OrderException, InterruptedException {
        try {
            return fetcher.addresses(name);
        } catch (IOException unknown) {
            throw OrderException.local(name + " has no address in DNS", "give it an A or AAAA record for each node");
        }
    }

    private List<TokenFetcher.Miss> misses(List<InetAddress> addresses) throws InterruptedException {
        // Each test uses a new token, so that no cache in front of the nodes repeats an earlier 404.
        byte[] random = new byte[TOKEN_BYTES];
        ThreadLocalRandom.current().nextBytes(random);
        String token = Base64.getUrlEncoder().withoutPadding().encodeToString(random);
        return fetcher.misses(name, addresses, token, token + "." + thumbprint);
    }

    private OrderException failure(TokenFetcher.Miss miss) {
        return OrderException.local(
                "a test of http://" + name + ChallengeRouters.PATH + " at " + HostResolver.text(miss.address())
                        + " failed: " + miss.what(),
                miss.answered()
                        ? "let the name lead only to nodes that run Outrider with certificates.email"
                        : "open port 80 there, or take that address out of DNS");
    }
}
