package org.bolabaden.outrider.features.certificates.served;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import org.bolabaden.outrider.core.health.ratelimit.TraefikProbeRateLimiter;
import org.bolabaden.outrider.features.certificates.served.TlsHandshakeProber.Target;
import org.bolabaden.outrider.features.certificates.store.TestAuthority;
import org.bolabaden.outrider.support.names.Endpoint;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The schedule of the handshakes, on a clock that the test moves. */
@Tag("slow")
class TlsHandshakeProberTest {
    private static final Endpoint TRAEFIK = new Endpoint("127.0.0.1", 443);
    private static final Endpoint HAPROXY = new Endpoint("127.0.0.1", 8443);

    private static PresentedCertificateChain wildcard;
    private static PresentedCertificateChain renewed;
    private static PresentedCertificateChain ofShop;

    private final Map<Target, PresentedCertificateChain> shown = new HashMap<>();
    private final List<Target> asked = new ArrayList<>();
    private long now;
    private final TraefikProbeRateLimiter rateLimiter = new TraefikProbeRateLimiter(() -> now);
    private final TlsHandshakeProber handshakes = new TlsHandshakeProber(this::handshake, rateLimiter, () -> now);

    @BeforeAll
    static void issue(@TempDir Path directory) throws Exception {
        TestAuthority authority = new TestAuthority(directory.resolve("ca"));
        wildcard = new PresentedCertificateChain(
                authority.issue("*.example.org").keyed().chain());
        renewed = new PresentedCertificateChain(
                authority.issue("*.example.org").keyed().chain());
        ofShop = new PresentedCertificateChain(
                authority.issue("shop.example.org").keyed().chain());
    }

    /** A target without a chain hangs until the handshake's timeout. */
    private Optional<PresentedCertificateChain> handshake(Target target) {
        asked.add(target);
        if (!shown.containsKey(target)) {
            now += Duration.ofSeconds(2).toNanos();
        }
        return Optional.ofNullable(shown.get(target));
    }

    private static List<Target> sites(Endpoint address, int count) {
        return IntStream.range(0, count)
                .mapToObj(number -> new Target(address, "s" + number + ".example.org"))
                .toList();
    }

    private void serve(List<Target> targets, PresentedCertificateChain chain) {
        targets.forEach(target -> shown.put(target, chain));
    }

    private void start() {
        handshakes.follow(Set.copyOf(shown.keySet()));
        handshakes.run();
    }

    private void pass(int seconds, List<Target> retried) {
        for (int second = 0; second < seconds; second++) {
            now += Duration.ofSeconds(1).toNanos();
            retried.forEach(handshakes::retry);
            handshakes.run();
        }
    }

    private void pass(int seconds) {
        pass(seconds, List.of());
    }

    private TlsHandshakeProber.Result result(Target target) {
        return handshakes.of(target).orElseThrow();
    }

    @Test
    void aCalmEdgeIsAskedOnceInFiveSecondsAndAChangeReachesAllNamesWithTheNextHandshake() {
        List<Target> sites = sites(TRAEFIK, 60);
        serve(sites, wildcard);
        start();

        pass(1_200);
        assertThat(asked).hasSize(60 + 240);
        assertThat(asked.subList(60, 120)).doesNotHaveDuplicates();

        serve(sites, renewed);
        pass(5);
        assertThat(sites).allSatisfy(site -> assertThat(result(site).shown()).contains(renewed));
    }

    @Test
    void aCertificateOfOneNameHasItsTurnBeforeAWildcardHasASecond() {
        Target shop = new Target(TRAEFIK, "shop.example.org");
        serve(sites(TRAEFIK, 60), wildcard);
        serve(List.of(shop), ofShop);
        start();
        asked.clear();

        pass(10);

        assertThat(asked).hasSize(2).contains(shop);
    }

    @Test
    void aRenewalHasTheNamesOfOtherCertificatesAtThatAddressAskedToo() {
        Target shop = new Target(TRAEFIK, "shop.example.org");
        List<Target> sites = sites(TRAEFIK, 3);
        serve(sites, wildcard);
        start();
        pass(1);
        serve(List.of(shop), ofShop);
        start();
        asked.clear();

        serve(sites, renewed);
        pass(4);

        assertThat(asked).hasSize(4).containsAll(sites).endsWith(shop);
    }

    @Test
    void noNameWaitsLongerThanTenSecondsForEachNameAtItsAddress() {
        List<Target> sites = sites(TRAEFIK, 20);
        serve(sites, wildcard);
        serve(List.of(new Target(TRAEFIK, "shop.example.org")), ofShop);
        serve(List.of(new Target(TRAEFIK, "blog.example.org")), renewed);
        start();
        asked.clear();

        pass(230);

        assertThat(asked).containsAll(sites);
    }

    @Test
    void aResultIsConfirmedOnlyByAHandshakeTwoSecondsLater() {
        List<Target> site = sites(TRAEFIK, 1);
        serve(site, ofShop);
        start();

        pass(1, site);
        assertThat(asked).hasSize(2);
        assertThat(result(site.getFirst()).confirmed()).isFalse();

        pass(1);
        handshakes.confirm(site.getFirst());
        handshakes.run();
        assertThat(result(site.getFirst()).confirmed()).isTrue();
    }

    @Test
    void aSilentProxyKeepsItsLastAnswer() {
        Target site = sites(TRAEFIK, 1).getFirst();
        serve(List.of(site), wildcard);
        start();

        shown.clear();
        pass(5);

        assertThat(result(site).shown()).isEmpty();
        assertThat(result(site).response()).isEqualTo(TlsHandshakeResult.of(wildcard, site.host()));
    }

    @Test
    void retriesBecomeRareUntilTheyAreReset() {
        List<Target> sites = sites(TRAEFIK, 60);
        List<Target> doubted = sites.subList(0, 1);
        serve(sites, wildcard);
        start();
        pass(61, doubted);
        asked.clear();

        pass(60, doubted);
        assertThat(asked).filteredOn(doubted::contains).hasSize(2);

        asked.clear();
        handshakes.resetRetries();
        pass(4, doubted);
        assertThat(asked).filteredOn(doubted::contains).hasSize(2);
    }

    @Test
    void retriesAtAHungProxyGetOneHandshakeARoundAndDelayNoNewNameAtTheOther() {
        List<Target> hung = sites(TRAEFIK, 20);
        Set<Target> all = new HashSet<>(hung);
        handshakes.follow(all);
        pass(40, hung);
        assertThat(asked).hasSize(40);

        List<Target> fresh = sites(HAPROXY, 1);
        serve(fresh, wildcard);
        all.addAll(fresh);
        handshakes.follow(all);
        pass(1, hung);

        assertThat(result(fresh.getFirst()).shown()).contains(wildcard);
    }

    @Test
    void aBusyEdgeGetsOneHandshakeInEachTurn() {
        List<Target> sites = sites(TRAEFIK, 40);
        serve(sites, wildcard);
        handshakes.follow(new LinkedHashSet<>(sites));
        rateLimiter.answered(Duration.ofMillis(200).toNanos());

        handshakes.run();
        handshakes.run();
        assertThat(asked).hasSize(1);
        assertThat(handshakes.pause(Duration.ofSeconds(1))).hasMillis(400);

        now += Duration.ofSeconds(20).toNanos();
        handshakes.run();
        assertThat(asked).containsAll(sites);
    }
}
