package org.bolabaden.outrider.oracle.exposure;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.awaitility.core.ConditionFactory;
import org.bolabaden.outrider.endtoend.rig.Daemon;
import org.bolabaden.outrider.endtoend.rig.FleetNode;

/** Runs one round: it asks the hosts without Outrider, starts the fleet and its late copies, and asks again. At the end a public
 * copy crashes, and a HAProxy dies. */
final class ExposureTrial implements AutoCloseable {
    /** A breach that may pass counts once the breaches have not become fewer for this long. */
    private static final Duration STABLE = Duration.ofSeconds(Long.getLong("outrider.oracle.stable", 20));

    /** Within this time a node notices a failure, and may go another way. */
    private static final Duration NOTICED = Duration.ofSeconds(4);

    private static final int FIRST_MARKER = 9000;
    private static final int SITES_ASKED_AT_THE_START = 6;

    private final ExposureRound round;
    private final List<Site> sites;
    private final List<Site> markers;
    private final List<Site> withASpare;
    private final ExposedFleet fleet;
    private final Visitors visitors;
    private final Set<Finding> findings = new LinkedHashSet<>();

    record Finding(Breach breach, Answer answer) {
        Site site() {
            return answer.visit().site();
        }
    }

    /** @param owed how many of the answers had to come from a container */
    record Result(int answers, long owed, List<Finding> findings) {}

    ExposureTrial(Path directory, ExposureRound round) throws IOException {
        this.round = round;
        sites = round.sites();
        markers = IntStream.rangeClosed(1, round.places().size())
                .mapToObj(this::marker)
                .toList();
        withASpare = withASpare();
        fleet = new ExposedFleet(directory, round, all());
        visitors = new Visitors(fleet.fleet(), round.wiring(), round.places());
    }

    /** An open site of that node. A node that serves it has started, and with discovery has heard of that node. */
    private Site marker(int node) {
        Set<Copy.Trait> traits =
                round.wiring().discovers() ? Set.of() : EnumSet.of(Copy.Trait.LISTED, Copy.Trait.UNLABELLED);
        Copy copy = new Copy(node, List.of(), List.of(), traits);
        return new Site(FIRST_MARKER + node, Site.PUBLIC_DOMAIN, List.of(copy), Site.Entry.PLAIN);
    }

    /** An open site with a copy on a public node, and a spare on another kind. Only the installer's containers can crash. */
    private List<Site> withASpare() {
        List<Copy> copies = Stream.concat(
                        nodes(Place::saysPublic).limit(1),
                        nodes(place -> !place.saysPublic()).limit(1))
                .map(node -> new Copy(node, List.of(), List.of(), Set.of()))
                .toList();
        return round.wiring() == Wiring.INSTALLER && copies.size() == 2
                ? List.of(new Site(FIRST_MARKER, Site.PUBLIC_DOMAIN, copies, Site.Entry.PLAIN))
                : List.of();
    }

    private Stream<Integer> nodes(Predicate<Place> wanted) {
        return IntStream.rangeClosed(1, round.places().size())
                .filter(node -> wanted.test(round.places().get(node - 1)))
                .boxed();
    }

    private List<Site> all() {
        return Stream.of(sites, markers, withASpare).flatMap(List::stream).toList();
    }

    Result run() {
        Rules rules = new Rules(round.wiring(), round.places(), admittedWithoutOutrider());
        startWithoutTheLateCopies(rules);
        fleet.run(_ -> true);
        settle(rules, all());
        fleet.reloadTraefiks(1);
        List<Answer> answers = visitors.ask(all(), visitors::throughTheFleet);
        List<Finding> last = judge(rules, answers);
        // Only a refusal is asked for again, since a busy machine can lose a response.
        last.stream().filter(one -> one.breach() != Breach.REFUSED).forEach(findings::add);
        findings.addAll(settle(rules, sitesOf(last.stream().filter(one -> one.breach() == Breach.REFUSED))));
        watch(rules, answers.stream().filter(rules::isOutage).map(Answer::visit).toList(), Duration.ZERO);
        withASpare.forEach(site -> crashThePublicCopy(rules, site));
        if (round.wiring().hasHaproxy()) {
            nodes(Place::saysPublic).findFirst().ifPresent(node -> killHaproxy(rules, node));
        }
        long owed = answers.stream().map(Answer::visit).filter(rules::isOwed).count();
        return new Result(answers.size(), owed, List.copyOf(findings));
    }

    private void crashThePublicCopy(Rules rules, Site site) {
        fleet.fleet().node(site.copies().getFirst().node()).docker().exit(site.id(), 1);
        watch(rules, strangersAt(site).toList(), NOTICED);
    }

    /** Few ask, because the node may hold each request while it waits for its HAProxy to return. */
    private void killHaproxy(Rules rules, int node) {
        fleet.fleet().node(node).haproxy().kill();
        watch(
                rules,
                markers.stream()
                        .flatMap(this::strangersAt)
                        .filter(visit -> visit.node() == node)
                        .toList(),
                NOTICED);
    }

    private Stream<Visit> strangersAt(Site site) {
        return visitors.throughTheFleet(site)
                .filter(visit -> visit.client() == Client.STRANGER || visit.client() == Client.BALANCED);
    }

    /** Repeats the visits for at least that long, and until each node's status tells of each outage there. */
    private void watch(Rules rules, List<Visit> visits, Duration least) {
        Instant start = Instant.now();
        List<Visit> open = visits;
        List<Answer> hidden;
        do {
            List<Visit> asked = open;
            List<Answer> answers = visitors.ask(
                    asked.stream().map(Visit::site).distinct().toList(),
                    site -> asked.stream().filter(visit -> visit.site().equals(site)));
            judge(rules, answers);
            hidden = untold(answers.stream().filter(rules::isOutage).toList());
            open = Instant.now().isBefore(start.plus(least))
                    ? visits
                    : hidden.stream().map(Answer::visit).toList();
        } while (!open.isEmpty() && pausesBefore(start.plus(least).plus(STABLE)));
        hidden.forEach(answer -> findings.add(new Finding(Breach.HIDDEN, answer)));
        hidden.stream()
                .map(answer -> fleet.fleet().node(answer.visit().node()))
                .distinct()
                .forEach(node -> System.out.println("exposure: " + node + " says: " + StatusPage.of(node)));
    }

    private List<Answer> untold(List<Answer> outages) {
        Map<FleetNode, StatusPage> pages = new HashMap<>();
        return outages.stream()
                .filter(answer -> !pages.computeIfAbsent(
                                fleet.fleet().node(answer.visit().node()), StatusPage::of)
                        .tellsOf(answer.visit().site(), isWayBroken(answer.visit())))
                .toList();
    }

    private boolean isWayBroken(Visit visit) {
        return round.wiring().hasHaproxy()
                && !fleet.fleet().node(visit.node()).haproxy().isRunning();
    }

    /** Waits a moment, unless that time has come. */
    private static boolean pausesBefore(Instant end) {
        boolean hasTime = Instant.now().isBefore(end);
        if (hasTime) {
            await().pollDelay(Duration.ofMillis(700)).until(() -> true);
        }
        return hasTime;
    }

    private Set<Visit> admittedWithoutOutrider() {
        fleet.run(_ -> true);
        fleet.startTraefiks();
        awaitOwner(all(), Visitors::atHome, true);
        List<Answer> answers = visitors.ask(all(), Visitors::atHome);
        assertThat(answers).allMatch(one -> List.of(200, 401, 403).contains(one.status()));
        return answers.stream().filter(Answer::isServed).map(Answer::visit).collect(Collectors.toSet());
    }

    /** Strangers come while the nodes start too. */
    private void startWithoutTheLateCopies(Rules rules) {
        fleet.run(copy -> !copy.is(Copy.Trait.LATE));
        awaitOwner(sites, site -> Visitors.atHome(site).filter(ExposureTrial::isForALateCopy), false);
        fleet.startOutriders();
        List<Site> early = sites.stream()
                .filter(site -> !site.has(Copy.Trait.LATE))
                .limit(SITES_ASKED_AT_THE_START)
                .toList();
        polling().atMost(Daemon.TIMEOUT).untilAsserted(() -> {
            judge(rules, visitors.ask(early, this::strangersAt));
            assertThat(visitors.ask(markers, by(Client.OWNER, visitors::throughTheFleet)))
                    .filteredOn(one -> rules.isOwed(one.visit()))
                    .allMatch(Answer::isServed);
        });
    }

    private static boolean isForALateCopy(Visit visit) {
        return visit.site().copyOn(visit.node()).orElseThrow().is(Copy.Trait.LATE);
    }

    private void awaitOwner(List<Site> some, Function<Site, Stream<Visit>> visits, boolean served) {
        polling()
                .atMost(Daemon.TIMEOUT)
                .untilAsserted(() -> assertThat(visitors.ask(some, by(Client.OWNER, visits)))
                        .as("without Outrider")
                        .allMatch(answer -> answer.isServed() == served));
    }

    /** Asks for those sites, and again for each with a breach. Returns the breaches that stay. */
    private List<Finding> settle(Rules rules, List<Site> some) {
        List<Finding> open = judge(rules, visitors.ask(some, visitors::throughTheFleet));
        int fewest = open.size();
        Instant progress = Instant.now();
        while (!findings.containsAll(open) && pausesBefore(progress.plus(STABLE))) {
            open = judge(rules, visitors.ask(sitesOf(open.stream()), visitors::throughTheFleet));
            progress = open.size() < fewest ? Instant.now() : progress;
            fewest = Math.min(fewest, open.size());
        }
        return open;
    }

    /** Also keeps each breach that no later answer makes good. Before its labels, a late copy is only a port. */
    private List<Finding> judge(Rules rules, List<Answer> answers) {
        List<Finding> found = answers.stream()
                .flatMap(answer -> rules.breachBy(answer).map(breach -> new Finding(breach, answer)).stream())
                .toList();
        found.stream()
                .filter(one -> one.breach().countsAtOnce() && !one.site().has(Copy.Trait.LATE))
                .forEach(findings::add);
        return found;
    }

    private static Function<Site, Stream<Visit>> by(Client client, Function<Site, Stream<Visit>> visits) {
        return site -> visits.apply(site).filter(visit -> visit.client() == client);
    }

    private static List<Site> sitesOf(Stream<Finding> some) {
        return some.map(Finding::site).distinct().toList();
    }

    private static ConditionFactory polling() {
        return await().pollDelay(Duration.ZERO)
                .pollInterval(Duration.ofMillis(400))
                .pollInSameThread();
    }

    @Override
    public void close() {
        fleet.close();
    }
}
