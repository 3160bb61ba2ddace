package org.bolabaden.outrider.features.frontdoor.checks;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.bolabaden.outrider.core.haproxy.HaproxyFrontends;
import org.bolabaden.outrider.core.health.outliers.SiteWideErrorRate;
import org.bolabaden.outrider.core.report.overview.OverviewInput;
import org.bolabaden.outrider.core.report.overview.PathObservation.Result;
import org.bolabaden.outrider.features.frontdoor.checks.FrontDoorResult.Kind;
import org.bolabaden.outrider.features.frontdoor.checks.RequestPath.Trait;
import org.bolabaden.outrider.support.names.Endpoint;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** When a way gets a request, and what the responses show. */
class PathProbeHistoryTest {

    private static final FrontDoorProbe PAGE =
            FrontDoorProbe.request(new Endpoint("127.0.0.1", 443), true, "shop.example.org", "/");
    private static final RequestPath SHOP =
            RequestPath.pending(OverviewInput.TRAEFIK, "shop", PAGE.host()).withProbe(PAGE);
    private static final RequestPath BY_HAND = RequestPath.pending(OverviewInput.HAPROXY, "shop", PAGE.host())
            .withProbe(PAGE)
            .with(Trait.HAND_WRITTEN, true)
            .with(Trait.UNSURE, true);
    private static final FrontDoorProbe AT_CONTAINER = FrontDoorProbe.request(
                    new Endpoint("172.17.0.9", 80), false, PAGE.host(), "/")
            .direct(true);
    private static final RequestPath OWN =
            SHOP.endingAt(new PathApplication("shop@docker", List.of(AT_CONTAINER), List.of(), Optional.empty()));
    private static final FrontDoorResult NO_DATABASE = answer(500, "no database");
    private static final FrontDoorResult LOGIN = answer(401, "");
    private static final Optional<SiteWideErrorRate> ALL_FAIL =
            Optional.of(new SiteWideErrorRate(true, true, "12 of 12 requests failed"));
    private static final FrontDoorResult SERVED = answer(200, "");
    private static final FrontDoorResult BAD_GATEWAY = answer(502, "Bad Gateway");
    private static final FrontDoorResult REFUSED = FrontDoorResult.without(Kind.REFUSED, "is refused");

    private Instant now = Instant.EPOCH;
    private PathProbeHistory history = new PathProbeHistory(SHOP, now);
    private int requests;
    private final List<FrontDoorProbe> sent = new ArrayList<>();

    private static FrontDoorResult answer(int status, String body) {
        return FrontDoorResult.of(PAGE, status, _ -> Optional.empty(), body);
    }

    /** Gives each request of the next seconds that answer, and returns the result of each second. */
    private List<Result> run(int seconds, FrontDoorResult result) {
        return run(seconds, result, result);
    }

    private List<Result> run(int seconds, FrontDoorResult ofProxy, FrontDoorResult ofContainer) {
        List<Result> results = new ArrayList<>();
        for (int second = 0; second < seconds; second++) {
            new PeriodicProbeSchedule(List.of(history)).repeat(now);
            history.next(now).ifPresent(probe -> {
                requests++;
                sent.add(probe);
                history.take(probe.isDirect() ? ofContainer : ofProxy, now);
            });
            results.add(history.observation(now).result());
            now = now.plusSeconds(1);
        }
        return results;
    }

    @Test
    void anAnswerThatCannotBeReadIsUnverifiedAndNeverAnOutage() {
        run(10, SERVED);
        history.probeNow(now);

        assertThat(run(120, FrontDoorResult.without(Kind.UNREADABLE, "")))
                .endsWith(Result.UNVERIFIED)
                .doesNotContain(Result.FAILED);
    }

    @Test
    void aWayToAnotherNodeGetsOneRequestWhenItIsNewOneForEachChangeAndNoneAtRest() {
        assertThat(history.observation(now).result()).isEqualTo(Result.PENDING);
        run(1_000, SERVED);
        history.follow(SHOP.dependingOn("another port"), now);

        assertThat(run(1_000, SERVED)).containsOnly(Result.ANSWERED);
        assertThat(requests).isEqualTo(2);
        assertThat(history.isAtRest(now)).isTrue();
    }

    @Test
    void aChangeThatBreaksTheWayFailsWithinTenSecondsUntilARequestIsAnswered() {
        run(10, SERVED);
        history.follow(SHOP.dependingOn("another port"), now);

        assertThat(run(10, BAD_GATEWAY)).endsWith(Result.FAILED);
        assertThat(run(100, BAD_GATEWAY)).containsOnly(Result.FAILED);
        assertThat(run(4, SERVED)).endsWith(Result.ANSWERED);
    }

    private void start(RequestPath path) {
        history = new PathProbeHistory(path, now);
        run(2, path.is(Trait.SHIELDED) ? LOGIN : SERVED, SERVED);
        sent.clear();
    }

    @Test
    void anOwnCopyGetsOneRequestAMinuteWithOrWithoutClients() {
        start(OWN);
        assertThat(run(600, SERVED)).containsOnly(Result.ANSWERED);
        assertThat(sent).hasSize(10);

        for (int client = 1; client <= 12; client++) {
            history.count(new ClientRequestCounts(client, 0), now);
            run(50, SERVED);
        }
        assertThat(sent).hasSize(20);
    }

    @Test
    void theHostsOfOneApplicationShareItsRequestAndFailTogether() {
        List<PathProbeHistory> hosts =
                Stream.generate(() -> new PathProbeHistory(OWN, now)).limit(3).toList();
        ProbeRetryRateLimit limit = new ProbeRetryRateLimit();

        runAll(hosts, limit, 601, SERVED);

        assertThat(requests).isEqualTo(3 + 10);
        assertThat(runAll(hosts, limit, 90, NO_DATABASE)).containsOnly(Result.FAILED);
    }

    @Test
    void aSiteThatBreaksAtNightFailsWithinNinetySecondsButNotForAShortError() {
        start(OWN);
        assertThat(run(62, NO_DATABASE)).doesNotContain(Result.FAILED);
        run(4, SERVED);

        assertThat(run(90, NO_DATABASE)).endsWith(Result.FAILED);
        assertThat(run(3_600, NO_DATABASE)).containsOnly(Result.FAILED);
        assertThat(run(16, SERVED)).endsWith(Result.ANSWERED);
    }

    @Test
    void anOperatorsQuestionIsSentAtOnceAndAHangIsNotCalledWell() {
        start(OWN);

        history.probeNow(now);

        assertThat(history.next(now)).contains(PAGE);
        assertThat(history.observation(now.plusSeconds(2)).result()).isEqualTo(Result.PENDING);
    }

    @Test
    void eachProbeStartsAtTheFrontPageWhereverTheLastWasRedirected() {
        history = new PathProbeHistory(OWN, now);
        run(1, SERVED.after(List.of(PAGE.at("/login"))));

        run(61, NO_DATABASE);

        assertThat(sent).extracting(FrontDoorProbe::path).containsExactly("/", "/", "/");
    }

    @Test
    void behindALoginOnlyTheContainerIsAskedAndItsOutageOutlastsItsClient() {
        start(OWN.with(Trait.SHIELDED, true));
        run(300, LOGIN, SERVED);

        history.count(new ClientRequestCounts(0, 1), now);

        assertThat(run(15, LOGIN, NO_DATABASE)).endsWith(Result.FAILED);
        assertThat(run(600, LOGIN, NO_DATABASE)).containsOnly(Result.FAILED);
        assertThat(sent).containsOnly(AT_CONTAINER);
    }

    @Test
    void anApplicationThatSleepsIsNeitherWokenNorCalledDown() {
        start(OWN.with(Trait.SHIELDED, true));

        assertThat(run(600, SERVED, REFUSED)).allMatch(Result::passes);
        assertThat(sent).containsOnly(AT_CONTAINER);
    }

    @Test
    void errorsThatBecomeAnOutageAreShownWithoutAGap() {
        start(OWN);
        history.count(new ClientRequestCounts(0, 12), now);
        history.measure(ALL_FAIL, now);
        assertThat(run(2, SERVED)).containsOnly(Result.ERRORS);

        List<Result> shown = new ArrayList<>();
        for (int turn = 2; turn < 15; turn++) {
            history.count(new ClientRequestCounts(0, 12L * turn), now);
            history.measure(ALL_FAIL, now);
            shown.addAll(run(2, REFUSED));
        }

        assertThat(shown).containsOnly(Result.ERRORS, Result.FAILED);
    }

    @Test
    void aBrokenLinkIsNoOutageHoweverOftenItIsAskedFor() {
        start(OWN);

        for (int turn = 1; turn < 30; turn++) {
            history.count(new ClientRequestCounts(0, 12L * turn), now);
            history.measure(ALL_FAIL, now);
            assertThat(run(2, SERVED)).containsOnly(Result.ERRORS);
        }
    }

    @ParameterizedTest
    @CsvSource({"500", "501"})
    void ownRequestsForAPageThatNeverWorkedAreNoFailingClients(int status) {
        history = new PathProbeHistory(OWN, now);
        for (int second = 0; second < 3_600; second++) {
            int before = requests;
            assertThat(run(1, answer(status, "only POST"))).containsOnly(Result.UNVERIFIED);
            history.clients().discount(new ClientRequestCounts(0, requests - before), now);
            history.count(new ClientRequestCounts(0, requests), now);
            assertThat(history.clients().failedWithin(Duration.ofHours(1), now)).isFalse();
        }
        assertThat(requests).isLessThan(7);
    }

    @Test
    void aPageThatNeverWorkedIsAnOutageOnceManyClientsFailAndNoneIsServed() {
        for (int turn = 0; turn < 6; turn++) {
            history.count(new ClientRequestCounts(0, 4L * turn), now);
            run(2, NO_DATABASE);
        }

        assertThat(run(600, NO_DATABASE)).containsOnly(Result.FAILED);
    }

    @Test
    void whatHasWorkedIsRememberedWhileTheContainerIsReplaced() {
        start(OWN);
        history.follow(RequestPath.pending(OverviewInput.TRAEFIK, "shop", PAGE.host()), now);
        run(100, SERVED);
        assertThat(sent).isEmpty();

        history.follow(OWN.dependingOn("the new release"), now);

        assertThat(run(10, NO_DATABASE)).endsWith(Result.FAILED).noneMatch(Result::passes);
    }

    @Test
    void theOutageThatThePreviousProcessKnewGoesOn() {
        history.successes().down(true);

        assertThat(run(10, NO_DATABASE)).endsWith(Result.FAILED);
    }

    @Test
    void anAnswerFromBeforeAChangeVerifiesNothing() {
        history.next(now).orElseThrow();
        history.follow(SHOP.dependingOn("another port"), now);
        history.take(SERVED, now);

        assertThat(history.observation(now).result()).isEqualTo(Result.PENDING);
    }

    @Test
    void anApplicationThatMaySleepIsAskedOnlyAfterAClientHasFailed() {
        history = new PathProbeHistory(SHOP.with(Trait.ONLY_IN_DOUBT, true), now);
        assertThat(run(100, BAD_GATEWAY)).containsOnly(Result.SPARED);
        assertThat(requests).isZero();

        history.count(new ClientRequestCounts(0, 1), now);

        assertThat(run(8, BAD_GATEWAY)).endsWith(Result.FAILED);
    }

    @Test
    void requestsForOtherPathsEndNoOutage() {
        start(OWN);
        run(100, BAD_GATEWAY);

        history.count(new ClientRequestCounts(1, 0), now);
        assertThat(run(5, BAD_GATEWAY)).containsOnly(Result.FAILED);

        history.count(new ClientRequestCounts(20, 4), now);
        assertThat(run(5, BAD_GATEWAY)).containsOnly(Result.FAILED);
    }

    @Test
    void anApplicationThatRefusesTheRequestIsSeldomAskedAndVerifiedByAClient() {
        assertThat(run(3_600, answer(400, "no such bucket"))).containsOnly(Result.UNVERIFIED);
        assertThat(requests).isLessThan(12);
        history.count(new ClientRequestCounts(1, 0), now);

        assertThat(run(10, answer(400, "no such bucket"))).allMatch(Result::passes);
    }

    @Test
    void aPageThatIsGoneAfterAnUpdateIsAnOutage() {
        assertThat(run(10, answer(404, ""))).containsOnly(Result.ANSWERED);
        history.follow(SHOP.dependingOn(1), now);
        run(10, SERVED);
        history.follow(SHOP.dependingOn(2), now);

        assertThat(run(10, answer(404, ""))).endsWith(Result.FAILED);
    }

    @Test
    void aLoginThatAnswersDoesNotHideClientsWhoFailBehindIt() {
        FrontDoorResult login = LOGIN;
        history = new PathProbeHistory(SHOP.with(Trait.SHIELDED, true), now);
        run(10, login);
        history.count(new ClientRequestCounts(0, 20), now);
        assertThat(run(20, login)).as("one visitor has left a page").containsOnly(Result.ANSWERED);

        for (int failed = 21; failed <= 23; failed++) {
            history.count(new ClientRequestCounts(0, failed), now);
            run(3, login);
        }
        assertThat(run(600, login)).as("the visitors have given up").containsOnly(Result.FAILED);

        history.count(new ClientRequestCounts(1, 23), now);
        assertThat(run(3, login)).containsOnly(Result.ANSWERED);
    }

    @ParameterizedTest
    @CsvSource({
        "a frozen server,5,0,1,PARTLY_FAILED",
        "a working server,5,5,1,ANSWERED",
        "a server for logs,0,0,1,ANSWERED",
        "one long upload,5,0,0,ANSWERED"
    })
    void aPortFailsWhileNewClientsGetNothingFromAServerThatUsedToAnswer(
            String server, int sentBefore, int sends, int newSessions, Result expected) {
        FrontDoorResult taken = FrontDoorResult.without(Kind.ANSWERED, "is accepted");
        history = new PathProbeHistory(
                RequestPath.pending(OverviewInput.HAPROXY, "db", "")
                        .withProbe(FrontDoorProbe.connection(PAGE.address())),
                now);

        for (int turn = 1; turn <= 4; turn++) {
            history.clients()
                    .carry(
                            new HaproxyFrontends.Bytes(1 + turn * newSessions, turn * 20, sentBefore + turn * sends),
                            now);
            run(3, taken);
        }

        assertThat(run(100, taken)).as(server).containsOnly(expected);
        history.clients().carry(new HaproxyFrontends.Bytes(9, 999, 999), now);
        assertThat(run(1, taken)).containsOnly(Result.ANSWERED);
        assertThat(history.isAtRest(now)).isTrue();
    }

    @Test
    void anAddressThatNeverAnsweredIsNoOutage() {
        assertThat(run(60, REFUSED)).containsOnly(Result.UNVERIFIED);
    }

    @Test
    void countersThatBeginAnewAreNoOutage() {
        history = new PathProbeHistory(BY_HAND, now);
        history.count(new ClientRequestCounts(9, 0), now);
        assertThat(run(20, SERVED)).endsWith(Result.ANSWERED);

        history.count(ClientRequestCounts.NONE, now);

        assertThat(run(5, SERVED)).containsOnly(Result.ANSWERED);
        assertThat(run(10, SERVED)).as("the next request is not counted either").endsWith(Result.FAILED);
    }

    @Test
    void aHandWrittenFrontendMustLeadToTheBackendAndGoOnDoingSo() {
        history = new PathProbeHistory(BY_HAND, now);
        assertThat(run(10, SERVED)).as("another backend answers").endsWith(Result.UNVERIFIED);
        history.count(new ClientRequestCounts(1, 0), now);
        assertThat(run(1, SERVED)).containsOnly(Result.ANSWERED);

        history.follow(BY_HAND.dependingOn("a reload"), now);
        history.count(ClientRequestCounts.NONE, now);
        assertThat(run(12, REFUSED)).endsWith(Result.FAILED);

        history.count(new ClientRequestCounts(1, 0), now);
        assertThat(run(5, REFUSED).getLast().passes())
                .as("a client has found the new port")
                .isTrue();
    }

    @ParameterizedTest
    @CsvSource({
        "401,,,ANSWERED",
        "302,Location,/login,ANSWERED",
        "301,Location,https://shop.example.org,FAILED",
        "308,Location,/,FAILED",
        "500,,,FAILED",
        "500,Server,nginx,UNCLEAR",
        "418,,,FAILED"
    })
    void onlyTheApplicationOrItsLoginAnswers(int status, String header, String value, Kind expected) {
        assertThat(FrontDoorResult.of(
                                PAGE, status, name -> Optional.ofNullable(value).filter(_ -> name.equals(header)), "")
                        .kind())
                .isEqualTo(expected);
    }

    @Test
    void anAnswerIsToldByItsStatusWithoutItsText() {
        assertThat(answer(500, "<td>DB_PASSWORD</td><td>tulip</td>").text()).isEqualTo("is answered with 500");
        assertThat(answer(400, "tulip needs TLS").text()).isEqualTo("is answered with 400, which mentions HTTPS");
    }

    @Test
    void theCommandThatRepeatsARequestIsQuotedAndHasNoQuery() {
        assertThat(FrontDoorProbe.request(new Endpoint("::1", 8443), true, "shop", "/it's$HOME?key=tulip")
                        .curl())
                .endsWith(" --connect-to '::[::1]:8443' 'https://shop/it'\\''s$HOME'");
    }

    @Test
    void aServerIsNamedWithoutItsLoginAndQuery() {
        assertThat(RequestPathText.of(List.of(), List.of("http://ann:hunter2@db:80/x?key=1")))
                .isEqualTo("Requests go to http://db:80");
    }

    @Test
    void waysThatFailTogetherTakeTurnsAndRecoverTogether() {
        List<PathProbeHistory> all = Stream.generate(() -> new PathProbeHistory(SHOP, now))
                .limit(200)
                .toList();
        ProbeRetryRateLimit limit = new ProbeRetryRateLimit();
        assertThat(runAll(all, limit, 10, BAD_GATEWAY)).containsOnly(Result.FAILED);
        requests = 0;

        runAll(all, limit, 60, BAD_GATEWAY);

        assertThat(requests).isBetween(60, 120);
        assertThat(runAll(all, limit, 4, SERVED)).containsOnly(Result.ANSWERED);
    }

    private List<Result> runAll(
            List<PathProbeHistory> all, ProbeRetryRateLimit limit, int seconds, FrontDoorResult result) {
        List<Result> results = List.of();
        for (int second = 0; second < seconds; second++) {
            new PeriodicProbeSchedule(all).repeat(now);
            limit.admit(all, now)
                    .forEach(history -> history.next(now).ifPresent(probe -> {
                        requests++;
                        history.take(result, now);
                    }));
            results = all.stream()
                    .map(history -> history.observation(now).result())
                    .toList();
            now = now.plusSeconds(1);
        }
        return results;
    }

    @Test
    void theErrorsOfAnUpdateAreNoWarningAfterIt() {
        start(OWN);
        history.follow(RequestPath.pending(OverviewInput.TRAEFIK, "shop", PAGE.host()), now);
        run(20, SERVED);
        history.follow(OWN, now);
        run(2, SERVED);
        history.count(new ClientRequestCounts(0, 12), now);

        for (int second = 0; second < 30; second++) {
            history.measure(ALL_FAIL, now);
            assertThat(run(1, SERVED)).containsOnly(Result.ANSWERED);
        }
    }

    @Test
    void aSiteWhoseClientsAllLeaveWithoutAResponseIsNotVerifiedUntilOneIsServed() {
        start(OWN);
        history.count(new ClientRequestCounts(0, 12), now);
        history.measure(Optional.of(new SiteWideErrorRate(true, false, "12 of 12 requests got no answer")), now);

        assertThat(run(9, SERVED)).endsWith(Result.UNVERIFIED).doesNotContain(Result.ERRORS, Result.FAILED);

        history.count(new ClientRequestCounts(20, 12), now);

        assertThat(run(5, SERVED)).endsWith(Result.ANSWERED);
    }

    @Test
    void aHangThatAClientHasMetFailsWithTheFirstRequest() {
        start(OWN);
        run(10, SERVED);

        history.count(new ClientRequestCounts(0, 1), now);

        assertThat(run(1, FrontDoorResult.without(Kind.SILENT, "gets no answer")))
                .containsOnly(Result.FAILED);
    }

    @ParameterizedTest
    @CsvSource({
        "302,ANSWERED",
        "401,ANSWERED",
        "429,ANSWERED",
        "400,FAILED",
        "403,FAILED",
        "404,FAILED",
        "410,FAILED",
        "500,FAILED",
        "503,FAILED"
    })
    void aPageThatWorkedDecidesWhileOtherPathsAreServed(int status, Result expected) {
        start(OWN);
        for (int second = 1; second < 70; second++) {
            history.count(new ClientRequestCounts(5L * second, 0), now);
            run(1, answer(status, "text"));
        }

        assertThat(run(60, answer(status, "text"))).containsOnly(expected);
    }

    @Test
    void aNewAllowlistIsNoOutage() {
        start(OWN);
        history.follow(OWN.with(Trait.SHIELDED, true), now);

        assertThat(run(200, answer(403, ""), SERVED)).containsOnly(Result.ANSWERED);
    }

    @Test
    void theFirstErrorOfAClientBringsTheProbeForwardAndAScannerAddsNone() {
        start(OWN);
        history.count(new ClientRequestCounts(50, 0, 1, 0), now);
        run(1, SERVED);
        assertThat(sent).hasSize(1);

        for (int second = 2; second < 600; second++) {
            history.count(new ClientRequestCounts(50, 0, second, 0), now);
            run(1, SERVED);
        }
        assertThat(sent).hasSize(10);
    }

    @ParameterizedTest
    @CsvSource({"false,false,1", "true,false,2", "false,true,60"})
    void aProbeThatGot401IsRepeatedOnlyForANamedPage(boolean shielded, boolean named, int inAnHour) {
        history = new PathProbeHistory(OWN.with(Trait.SHIELDED, shielded).with(Trait.NAMED_PAGE, named), now);

        assertThat(run(3_600, LOGIN)).endsWith(Result.ANSWERED);
        assertThat(sent).hasSize(inAnHour);
    }

    @Test
    void aSiteThatAnswers401IsJudgedByItsClients() {
        history = new PathProbeHistory(OWN, now);
        for (int failed = 0; failed < 200; failed++) {
            history.count(new ClientRequestCounts(0, failed), now);
            history.measure(ALL_FAIL, now);
            run(2, LOGIN);
        }
        assertThat(run(1, LOGIN)).containsOnly(Result.FAILED);

        history.count(new ClientRequestCounts(9, 199), now);
        history.measure(Optional.empty(), now);
        assertThat(run(1, LOGIN)).containsOnly(Result.ANSWERED);
        assertThat(sent).hasSize(3);
    }

    @Test
    void aRelapseSoonAfterAnOutageShowsWithinTwentySeconds() {
        start(OWN);
        run(100, NO_DATABASE);
        run(25, SERVED);

        assertThat(run(20, NO_DATABASE)).endsWith(Result.FAILED);
    }

    @Test
    void theFirstGoodAnswerEndsAnOutageWhoseErrorsAreStillBeingCounted() {
        start(OWN);
        run(100, BAD_GATEWAY);
        now = now.plusSeconds(3);

        history.next(now).orElseThrow();
        history.take(SERVED, now);
        history.count(new ClientRequestCounts(0, 2), now);

        assertThat(history.observation(now).result()).isEqualTo(Result.ANSWERED);
    }

    private static final RequestPath BOUNCED = SHOP.withProbe(PAGE.ifOpen(List.of(AT_CONTAINER.address())))
            .with(Trait.SHIELDED, true)
            .endingAt(new PathApplication(
                    "shop@docker",
                    List.of(AT_CONTAINER),
                    List.of(),
                    Optional.empty(),
                    new PathAccessControl(List.of("bouncer@file"), List.of())));

    @ParameterizedTest
    @CsvSource({"500,200,true", "502,200,false", "500,500,false"})
    void aMiddlewareIsBlamedOnlyForItsOwnErrorBeforeAContainerThatAnswers(
            int ofProxy, int ofContainer, boolean blamed) {
        history = new PathProbeHistory(BOUNCED, now);
        run(10, SERVED);
        history.count(new ClientRequestCounts(0, 1), now);

        assertThat(run(20, answer(ofProxy, ""), answer(ofContainer, ""))).endsWith(Result.FAILED);
        assertThat(history.observation(now).seen().startsWith("its middleware bouncer@file fails: GET "))
                .isEqualTo(blamed);
    }

    private static final FrontDoorResult FORBIDDEN = answer(403, "");

    /** A client is refused every ten seconds for that many minutes. */
    private List<Result> refuseClients(int minutes, FrontDoorResult ofProxy) {
        List<Result> results = new ArrayList<>();
        for (int turn = 0; turn < 6 * minutes; turn++) {
            history.count(history.clients().total().plus(new ClientRequestCounts(0, 0, 1, 1)), now);
            results.addAll(run(10, ofProxy, SERVED));
        }
        return results;
    }

    private void serveClient() {
        history.count(history.clients().total().plus(new ClientRequestCounts(1, 0)), now);
    }

    @Test
    void aBouncerThatRefusesClientsAndTheProbeIsAnOutageUntilTheProbePasses() {
        history = new PathProbeHistory(BOUNCED, now);
        run(10, SERVED);

        assertThat(refuseClients(5, FORBIDDEN).subList(15, 300)).containsOnly(Result.FAILED);
        assertThat(history.observation(now).seen()).startsWith("its middleware bouncer@file fails");
        assertThat(run(20, SERVED)).endsWith(Result.ANSWERED);
    }

    @Test
    void aBannedClientIsNoOutageAndCostsAboutOneProbeAMinute() {
        history = new PathProbeHistory(BOUNCED, now);
        run(10, SERVED);
        sent.clear();

        assertThat(refuseClients(10, SERVED)).containsOnly(Result.ANSWERED);
        assertThat(sent).filteredOn(probe -> !probe.isDirect()).hasSizeBetween(10, 12);
    }

    @Test
    void accessControlThatHasAlwaysRefusedTheProbeOrIsNewStaysSilent() {
        history = new PathProbeHistory(BOUNCED, now);
        run(10, FORBIDDEN, SERVED);
        assertThat(refuseClients(5, FORBIDDEN)).containsOnly(Result.ANSWERED);

        history = new PathProbeHistory(BOUNCED, now);
        run(10, SERVED);
        history.follow(
                BOUNCED.endingAt(BOUNCED.application().behind(new PathAccessControl(List.of("sso@file"), List.of()))),
                now);
        assertThat(refuseClients(5, FORBIDDEN)).containsOnly(Result.ANSWERED);
    }

    @Test
    void aBouncerThatBansOnlyTheProbeIsNoOutageWhileClientsAreServed() {
        history = new PathProbeHistory(BOUNCED, now);
        run(10, SERVED);
        refuseClients(1, FORBIDDEN);
        serveClient();
        run(10, FORBIDDEN, SERVED);

        for (int minute = 0; minute < 5; minute++) {
            serveClient();
            assertThat(refuseClients(1, FORBIDDEN)).containsOnly(Result.ANSWERED);
        }
        assertThat(refuseClients(3, FORBIDDEN)).endsWith(Result.FAILED);
    }

    @Test
    void aPluginGetsOneProbeOnceAClientIsServedAndNoneThatCouldWakeItsApplication() {
        history = new PathProbeHistory(BOUNCED.withProbe(PAGE).with(Trait.ONLY_IN_DOUBT, true), now);
        run(600, SERVED);
        assertThat(sent).containsOnly(AT_CONTAINER);

        for (int client = 0; client < 20; client++) {
            serveClient();
            run(10, SERVED);
        }

        assertThat(sent)
                .filteredOn(probe -> !probe.isDirect())
                .containsExactly(PAGE.ifOpen(List.of(AT_CONTAINER.address())));
        assertThat(refuseClients(1, FORBIDDEN)).endsWith(Result.FAILED);
    }

    @Test
    void aSiteOfServicesYamlIsDownIfItsBouncerRefusesEverybody() {
        history = new PathProbeHistory(
                SHOP.endingAt(
                        PathApplication.UNKNOWN.behind(BOUNCED.application().accessControl())),
                now);
        run(10, SERVED);

        assertThat(refuseClients(2, SERVED)).containsOnly(Result.ANSWERED);
        assertThat(refuseClients(2, FORBIDDEN)).endsWith(Result.FAILED);
    }
}
