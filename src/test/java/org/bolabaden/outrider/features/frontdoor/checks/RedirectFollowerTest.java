package org.bolabaden.outrider.features.frontdoor.checks;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bolabaden.outrider.support.names.Endpoint;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RedirectFollowerTest {
    private static final String HOST = "shop.example.org";
    private static final FrontDoorProbe PAGE = FrontDoorProbe.request(
                    new Endpoint("127.0.0.1", 443), true, HOST, "/a/b")
            .following(Optional.of(RouterMiddlewareChain.scope(
                    "Host(`" + HOST + "`)", Stream.of("Path(`/hook`)", "PathPrefix(`/`)"), HOST, "/")));

    @ParameterizedTest
    @CsvSource({
        "/login?next=1#top,/login?next=1",
        "c,/a/c",
        "?x=1,/a/b?x=1",
        "https://SHOP.example.org:443,/",
        "http://shop.example.org/login,/login",
        "//other.example.org/,",
        "https://shop.example.org:8443/,",
        "https://shop.example.org@other.example.org/,",
        "/hook,",
        "/a/../hook?x,",
        "mailto:ann,",
        "/a b,",
        "/é,"
    })
    void aRedirectIsFollowedOnlyWithinTheApplication(String location, String expected) {
        assertThat(RedirectFollower.follow(PAGE, location, List.of()).map(FrontDoorProbe::path))
                .isEqualTo(Optional.ofNullable(expected));
    }

    @Test
    void cookiesGoAlongAndTheLatestValueCounts() {
        FrontDoorProbe first = RedirectFollower.follow(PAGE, "/", List.of("a=1; Secure", "b=2"))
                .orElseThrow();

        assertThat(RedirectFollower.follow(first, "/", List.of("a=3"))
                        .orElseThrow()
                        .headers())
                .containsEntry("Cookie", "a=3; b=2");
    }

    @Test
    void noLocationOrCookieMovesTheRequestOrBreaksItsLines() {
        Random random = new Random(93);
        List<String> parts = List.of(
                "/", "//", "..", "?", "#", "%", "%0d", "\r\n", " ", "@", ":", "=", ";", "[", "https://", HOST, "é");
        for (int round = 0; round < 5_000; round++) {
            String text = random.ints(random.nextInt(7), 0, parts.size())
                    .mapToObj(parts::get)
                    .collect(Collectors.joining());
            Stream.of(text, "/")
                    .flatMap(location -> RedirectFollower.follow(PAGE, location, List.of(text)).stream())
                    .forEach(next -> {
                        assertThat(next.address()).isEqualTo(PAGE.address());
                        assertThat(next.path()).matches("/[!-~]*");
                        assertThat(next.headers().toString()).matches("[ -~]*");
                    });
        }
    }
}
