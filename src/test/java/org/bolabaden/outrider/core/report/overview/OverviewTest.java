package org.bolabaden.outrider.core.report.overview;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.bolabaden.outrider.core.health.verdicts.BackendVerdict.Status;
import org.bolabaden.outrider.core.report.overview.OverviewInput.Contact;
import org.bolabaden.outrider.support.events.Cause;
import org.bolabaden.outrider.support.events.CauseKind;
import org.bolabaden.outrider.support.events.Condition;
import org.bolabaden.outrider.support.events.RequestPathStep;
import org.bolabaden.outrider.support.events.RequestPathStepFault;
import org.bolabaden.outrider.support.events.SiteRequestPathFault;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class OverviewTest {
    private static final Instant NOW = Instant.parse("2026-11-28T10:00:00Z");

    private static OverviewInput.OfBackend on(String node, Status status) {
        return new OverviewInput.OfBackend(
                node + ":80", node, status, status == Status.UP, false, false, NOW, "refused");
    }

    private static OverviewInput.OfBackend untrusted(String node) {
        return new OverviewInput.OfBackend(
                node + ":443",
                node,
                Status.DOWN,
                false,
                false,
                false,
                NOW,
                "tls:untrusted",
                Optional.of(NonBackendCheckFailure.UNTRUSTED_CERTIFICATE));
    }

    private static OverviewInput.OfService site(String name, OverviewInput.OfBackend... backends) {
        return new OverviewInput.OfService(
                name, true, List.of(backends), List.of(), Optional.empty(), Optional.empty());
    }

    private static Overview of(Contact second, OverviewInput.OfService... services) {
        return of(second, List.of(), services);
    }

    private static Overview of(Contact second, List<Cause> noted, OverviewInput.OfService... services) {
        return Overview.of(new OverviewInput(
                NOW,
                List.of(
                        new OverviewInput.OfNode("a", Contact.ANSWERS, NOW, "", Map.of(), false),
                        new OverviewInput.OfNode("b", second, NOW, "", Map.of(), false)),
                List.of(services),
                List.of(),
                Optional.empty(),
                noted,
                List.of()));
    }

    private static OverviewInput.OfName fails(String host, RequestPathStep step, boolean outage, String... services) {
        RequestPathStepFault fault = new RequestPathStepFault(
                step, step.word(), "no " + step.word(), "why " + step.word(), "mend " + step.word(), outage);
        return new OverviewInput.OfName(new SiteRequestPathFault(host, fault), "b", List.of(services));
    }

    private static Overview of(List<OverviewInput.OfName> names, OverviewInput.OfService... services) {
        return Overview.of(new OverviewInput(
                NOW,
                List.of(
                        new OverviewInput.OfNode("a", Contact.ANSWERS, NOW, "", Map.of(), false),
                        new OverviewInput.OfNode("b", Contact.ANSWERS, NOW, "", Map.of(), false)),
                List.of(services),
                List.of(),
                Optional.empty(),
                List.of(),
                names));
    }

    @Test
    void aNameThatHasNotEvenBecomeAServiceIsDown() {
        Overview overview =
                of(List.of(fails("blog", RequestPathStep.OWNER_ROUTER, true)), site("www", on("a", Status.UP)));

        assertThat(overview.headline()).isEqualTo("1 site is down: blog, because it has no owner_router");
        assertThat(overview.isOk()).isFalse();
        assertThat(overview.causes()).extracting(Cause::title).containsExactly("blog has no owner_router");
    }

    @ParameterizedTest
    @CsvSource({"5, All sites are up", "8, 1 site is down"})
    void theProxyGetsAMomentToSwitchToAHealthyBackup(int seconds, String headline) {
        var dead = new OverviewInput.OfBackend(
                "a:80", "a", Status.DOWN, true, false, false, NOW.minusSeconds(seconds), "refused");
        var backup = new OverviewInput.OfBackend("b:80", "b", Status.UP, false, false, false, NOW, "");

        assertThat(of(Contact.ANSWERS, site("www", dead, backup)).headline()).startsWith(headline);
    }

    @ParameterizedTest
    @CsvSource({"UP, All sites are up", "DOWN, 1 site is down"})
    void aHealthyBackupKeepsASiteUpWhileAHealthCheckIsAboutToDecide(Status ofBackup, String headline) {
        var dead = new OverviewInput.OfBackend(
                "a:80",
                "a",
                Status.DOWN,
                true,
                false,
                false,
                NOW.minusSeconds(20),
                "refused",
                Optional.empty(),
                Optional.empty(),
                OptionalInt.empty(),
                true);
        var backup = new OverviewInput.OfBackend("b:80", "b", ofBackup, false, false, false, NOW, "");

        assertThat(of(Contact.ANSWERS, site("www", dead, backup)).headline()).startsWith(headline);
    }

    @Test
    void aRefusedCopyIsTroubleWhileAnotherServes() {
        Overview overview =
                of(List.of(fails("www", RequestPathStep.OWNER_ROUTER, true, "www")), site("www", on("a", Status.UP)));

        assertThat(overview.headline()).isEqualTo("All sites are up; www has no owner_router");
    }

    @Test
    void aCertificateThatIsOnItsWayDoesNotHideTheFaultOfItsContainer() {
        RequestPathStepFault ordering = new RequestPathStepFault(
                RequestPathStep.CERTIFICATE, RequestPathStepFault.AWAITED, "no certificate yet", "", "wait", false);
        OverviewInput.OfName awaited =
                new OverviewInput.OfName(new SiteRequestPathFault("www", ordering), "a", List.of("www"));

        Overview overview = of(
                List.of(awaited, fails("www", RequestPathStep.CONTAINER, false, "www")), site("www", untrusted("b")));

        assertThat(overview.causes()).extracting(Cause::next).containsExactly("mend container", "wait");
    }

    @Test
    void theCauseIsTheFirstStepThatFails() {
        OverviewInput.OfName dns = fails("www", RequestPathStep.DNS, false, "www");
        OverviewInput.OfName certificate = fails("www", RequestPathStep.CERTIFICATE, false, "www");
        OverviewInput.OfName container = fails("www", RequestPathStep.CONTAINER, false, "www");

        Overview all = of(List.of(container, certificate, dns), site("www", untrusted("b")));
        Overview inDns = of(List.of(container, certificate), site("www", untrusted("b")));
        Overview certified = of(List.of(container), site("www", on("b", Status.DOWN)));

        assertThat(List.of(all, inDns, certified))
                .extracting(overview -> overview.causes().getFirst())
                .allSatisfy(cause -> assertThat(cause.down()).containsExactly("www"))
                .extracting(Cause::next)
                .containsExactly("mend dns", "mend certificate", "mend container");
        assertThat(certified.causes()).hasSize(1);
    }

    @Test
    void aMissingRecordDoesNotHideADeadContainer() {
        Overview overview =
                of(List.of(fails("www", RequestPathStep.DNS, false, "www")), site("www", on("b", Status.DOWN)));

        assertThat(overview.causes()).extracting(Cause::title).containsExactly("www is down", "www has no dns");
    }

    @Test
    void twoContainersWithErrorsAreNotBlamedOnTheirNodesDocker() {
        Overview overview = of(
                List.of(
                        fails("www", RequestPathStep.CONTAINER, false, "www"),
                        fails("shop", RequestPathStep.CONTAINER, false, "shop")),
                site("www", on("b", Status.DOWN)),
                site("shop", on("b", Status.DOWN)));

        assertThat(overview.causes()).extracting(Cause::next).containsExactly("mend container", "mend container");
    }

    @Test
    void aSiteThatAStageKnowsToFailIsDownThoughItsChecksPass() {
        Cause outage = Cause.ofOutage(CauseKind.FRONT_DOOR, "www", "www answers 404", "why", "next", List.of("www"))
                .began(NOW);

        Overview overview = of(Contact.ANSWERS, List.of(outage), site("www", on("a", Status.UP)));

        assertThat(overview.headline()).isEqualTo("1 site is down: www, because it answers 404");
        assertThat(overview.services()).containsEntry("www", Condition.DOWN);
        assertThat(overview.causes()).containsExactly(outage);
    }

    @Test
    void aHostThatAnswersIsNotCalledDownWithItsBackends() {
        Overview overview = of(
                Contact.ANSWERS,
                site("www", on("a", Status.UP), on("b", Status.DOWN)),
                site("shop", on("a", Status.UP), on("b", Status.DOWN)));

        assertThat(overview.headline()).isEqualTo("All sites are up; all backends on b are down");
        assertThat(overview.causes()).extracting(Cause::effect).containsExactly("no site is down");
        assertThat(overview.nodes()).containsEntry("b", Condition.TROUBLE);
    }

    @Test
    void applicationsThatAnswerWithAnErrorAreNotBlamedOnTheirNode() {
        var failing = new OverviewInput.OfBackend(
                "b:80",
                "b",
                Status.DOWN,
                false,
                false,
                false,
                NOW,
                "status:500",
                Optional.empty(),
                Optional.empty(),
                OptionalInt.of(500),
                false);

        Overview overview = of(Contact.ANSWERS, site("api", failing), site("www", on("a", Status.UP), failing));

        assertThat(overview.headline()).isEqualTo("1 site is down: api (its backend answers 500)");
        assertThat(overview.causes().getFirst().next()).startsWith("Read the application's log.");
        assertThat(overview.nodes()).doesNotContainValue(Condition.DOWN);
    }

    @Test
    void aCertificateIsOneCauseBesideWhatElseIsWrongOnItsNode() {
        Overview overview = of(
                Contact.ANSWERS,
                site("www", untrusted("b")),
                site("wiki", untrusted("b")),
                site("shop", on("b", Status.DOWN)));

        assertThat(overview.headline()).isEqualTo("3 sites are down: shop, wiki and www");
        assertThat(overview.causes())
                .extracting(Cause::sentence)
                .containsExactly(
                        "the certificate of b is not trusted here: wiki and www are down",
                        "shop is down: no healthy backend");
    }

    @Test
    void whatDependsOnADeadServiceIsNoCauseOfItsOwn() {
        Overview overview = of(
                Contact.ANSWERS,
                site("db", on("a", Status.DOWN)),
                new OverviewInput.OfService(
                        "shop",
                        true,
                        List.of(on("b", Status.DOWN)),
                        List.of("db"),
                        Optional.empty(),
                        Optional.empty()));

        assertThat(overview.headline()).isEqualTo("2 sites are down: db and shop, because db is down");
        assertThat(overview.causes())
                .extracting(Cause::sentence)
                .containsExactly("db is down: no healthy backend, which also affects 1 site");
    }

    @Test
    void whatIsNotCheckedYetIsNeitherWellNorDown() {
        assertThat(of(Contact.DOUBTFUL, site("www", on("b", Status.UNVERIFIED))).headline())
                .isEqualTo("1 site is being checked");
    }

    private static OverviewInput.OfBackend drained(String node) {
        return new OverviewInput.OfBackend(node + ":80", node, Status.UP, false, false, true, NOW, "drained");
    }

    @Test
    void oneDeadBackendOfTwoIsTroubleAndLeavesTheStatusOk() {
        Overview overview = of(Contact.ANSWERS, site("www", on("a", Status.UP), on("b", Status.DOWN)));

        assertThat(overview.condition()).isEqualTo(Condition.TROUBLE);
        assertThat(overview.isOk()).isTrue();
    }

    @ParameterizedTest
    @CsvSource({
        "registry, false",
        "registry_held, false",
        "distribution, false",
        "output, false",
        "discovery, false",
        "hop, false",
        "dns, false",
        "certificate, true",
        "conflict, true",
        "front_door, true",
        "stuck, true"
    })
    void theKindOfAFaultDecidesWhetherTheStatusStaysOk(String kind, boolean ok) {
        Cause fault = Cause.of(CauseKind.of(kind), "", "title", "why", "next").began(NOW);

        assertThat(of(Contact.ANSWERS, List.of(fault), site("www", on("a", Status.UP)))
                        .isOk())
                .isEqualTo(ok);
    }

    @Test
    void aServiceInPanicDegradesTheStatus() {
        OverviewInput.OfService panicking = new OverviewInput.OfService(
                "www", true, List.of(on("a", Status.UP)), List.of(), Optional.of("1 of 3 is up"), Optional.empty());

        assertThat(of(Contact.ANSWERS, panicking).isOk()).isFalse();
    }

    @Test
    void aServiceWhoseBackendsAreAllDrainedDegradesTheStatusWithACause() {
        Overview overview =
                of(Contact.ANSWERS, site("www", drained("a")), site("shop", drained("a"), on("b", Status.UP)));

        assertThat(overview.isOk()).isFalse();
        assertThat(overview.headline()).isEqualTo("1 site is offline for planned maintenance");
        assertThat(overview.causes())
                .extracting(Cause::why)
                .containsExactly("www: the backends are drained or in a maintenance window");
    }

    @Test
    void aProxyThatIsStoppedOnADrainedNodeDegradesTheStatusAndIsNotDown() {
        Overview overview = Overview.of(new OverviewInput(
                NOW,
                List.of(new OverviewInput.OfNode(
                        "a", Contact.ANSWERS, NOW, "", Map.of(OverviewInput.TRAEFIK, "refused"), true)),
                List.of(site("www", on("b", Status.UP))),
                List.of(),
                Optional.empty(),
                List.of(),
                List.of()));

        assertThat(overview.isOk()).isFalse();
        assertThat(overview.condition()).isEqualTo(Condition.PLANNED);
        assertThat(overview.headline()).isEqualTo("All sites are up; Traefik on a is stopped");
    }

    @Test
    void theHeadlineDoesNotSayThatAllIsWellWhileAFileIsBeingChecked() {
        Cause checking = NotReadyDiagnostics.waiting("/etc/http.cfg", "http.cfg is being checked", "why", NOW);

        Overview overview = of(Contact.ANSWERS, List.of(checking), site("www", on("a", Status.UP)));

        assertThat(overview.isOk()).isFalse();
        assertThat(overview.headline()).isEqualTo("All sites are up; http.cfg is being checked");
    }

    @Test
    void whatIsDownHasACauseAndWhatNobodyServesIsNeverWell() {
        Random random = new Random(1);
        List<Status> statuses = List.of(Status.UP, Status.UP, Status.DOWN, Status.DOWN, Status.HELD, Status.UNVERIFIED);
        for (int round = 0; round < 5_000; round++) {
            OverviewInput.OfService[] services = IntStream.range(0, 1 + random.nextInt(3))
                    .mapToObj(i -> new OverviewInput.OfService(
                            "s" + i,
                            true,
                            Stream.of("a", "b")
                                    .filter(any -> random.nextInt(4) > 0)
                                    .map(node -> random.nextInt(8) == 0
                                            ? untrusted(node)
                                            : on(node, statuses.get(random.nextInt(6))))
                                    .toList(),
                            i > 0 && random.nextBoolean() ? List.of("s" + (i - 1)) : List.of(),
                            Optional.empty(),
                            Optional.empty()))
                    .toArray(OverviewInput.OfService[]::new);

            Overview overview = of(Contact.values()[random.nextInt(4)], services);

            assertThat(overview.isOk())
                    .as("round %d", round)
                    .isEqualTo(Stream.of(services)
                            .allMatch(
                                    service -> service.backends().stream().anyMatch(OverviewInput.OfBackend::serving)));
            assertThat(overview.isOk() || !overview.causes().isEmpty())
                    .as("round %d", round)
                    .isTrue();

            for (OverviewInput.OfService service : services) {
                boolean served = service.backends().stream().anyMatch(OverviewInput.OfBackend::serving);
                assertThat(served || overview.condition() != Condition.WELL)
                        .as("round %d", round)
                        .isTrue();
                assertThat(overview.causes().stream()
                                .anyMatch(cause -> cause.down().contains(service.name())))
                        .as("round %d", round)
                        .isEqualTo(overview.services().get(service.name()) == Condition.DOWN);
            }
        }
    }

    private static Overview withSlowTraefik(OverviewInput.OfService... services) {
        return Overview.of(new OverviewInput(
                NOW,
                List.of(
                        new OverviewInput.OfNode("a", Contact.ANSWERS, NOW, "", Map.of(), false),
                        new OverviewInput.OfNode(
                                "b", Contact.ANSWERS, NOW, "", false, Map.of(), false, Optional.empty(), true, "")),
                List.of(services),
                List.of(),
                Optional.empty(),
                List.of(),
                List.of()));
    }

    @Test
    void aSlowTraefikIsOneCauseWhetherOrNotItsBackendsAreOut() {
        OverviewInput.OfBackend out = new OverviewInput.OfBackend(
                "b:443",
                "b",
                Status.DOWN,
                false,
                false,
                false,
                NOW,
                "response_timeout",
                Optional.of(NonBackendCheckFailure.SLOW_TRAEFIK));

        Overview serving = withSlowTraefik(site("www", on("b", Status.UP)));
        Overview takenOut =
                withSlowTraefik(site("www", on("a", Status.UP), out), site("shop", on("a", Status.UP), out));

        assertThat(serving.causes())
                .extracting(Cause::sentence)
                .containsExactly("Traefik on b is slow: its clients wait");
        assertThat(takenOut.causes()).singleElement().satisfies(cause -> {
            assertThat(cause.sentence()).isEqualTo("Traefik on b is slow: no site is down");
            assertThat(cause.key()).isEqualTo(serving.causes().getFirst().key());
            assertThat(cause.next()).startsWith("Give it more CPU");
        });
    }

    @Test
    void aLostAddressExplainsTheFailuresOfItsNodesBackends() {
        Cause lost = Cause.of(CauseKind.ISOLATION, "a", "a has lost its address 10.8.0.1", "", "Start the VPN.")
                .as(Condition.DOWN)
                .aboutNode("a")
                .began(NOW);

        Overview overview = of(
                Contact.ANSWERS, List.of(lost), site("www", on("a", Status.DOWN)), site("shop", on("a", Status.DOWN)));

        assertThat(overview.causes()).extracting(Cause::next).containsExactly("Start the VPN.");
        assertThat(overview.headline())
                .isEqualTo("2 sites are down: shop and www, because a has lost its address 10.8.0.1");
    }
}
