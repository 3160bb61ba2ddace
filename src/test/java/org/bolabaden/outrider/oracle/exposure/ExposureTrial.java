package org.bolabaden.outrider.oracle.exposure;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.EnumSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.awaitility.core.ConditionFactory;
import org.bolabaden.outrider.endtoend.rig.Daemon;

/** Runs one round: it asks the hosts without Outrider, starts the fleet and its late copies, and asks again. */
final class ExposureTrial implements AutoCloseable {
    /** A breach that may pass counts once the breaches have not become fewer for this long. */
    private static final Duration STABLE = Duration.ofSeconds(Long.getLong("outrider.oracle.stable", 20));

    private static final int FIRST_MARKER = 9000;
    private static final int SITES_ASKED_AT_THE_START = 6;

    private final ExposureRound round;
    private final List<Site> sites;
    private final List<Site> markers;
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
        fleet = new ExposedFleet(directory, round, all());
        visitors = new Visitors(fleet.fleet(), round.places());
    }

    /** An open site of that node. A node that serves it has started, and with discovery has heard of that node. */
    private Site marker(int node) {
        Set<Copy.Trait> traits =
                round.wiring().discovers() ? Set.of() : EnumSet.of(Copy.Trait.LISTED, Copy.Trait.UNLABELLED);
        Copy copy = new Copy(node, List.of(), List.of(), traits);
        return new Site(FIRST_MARKER + node, Site.PUBLIC_DOMAIN, List.of(copy), Site.Entry.PLAIN);
    }

    private List<Site> all() {
        return Stream.concat(sites.stream(), markers.stream()).toList();
    }

    Result run() {
        Rules rules = new Rules(round.wiring(), round.places(), admittedWithoutOutrider());
        startWithoutTheLateCopies(rules);
        fleet.run(_ -> true);
        settle(rules, sites);
        fleet.reloadTraefiks(1);
        List<Answer> answers = visitors.ask(sites, visitors::throughTheFleet);
        List<Finding> last = judge(rules, answers);
        // Only a refusal is asked for again, since a busy machine can lose a response.
        last.stream().filter(one -> one.breach() != Breach.REFUSED).forEach(findings::add);
        findings.addAll(settle(rules, sitesOf(last.stream().filter(one -> one.breach() == Breach.REFUSED))));
        long owed = answers.stream().map(Answer::visit).filter(rules::isOwed).count();
        return new Result(answers.size(), owed, List.copyOf(findings));
    }

    private Set<Visit> admittedWithoutOutrider() {
        fleet.run(_ -> true);
        fleet.startTraefiks();
        awaitOwner(all(), Visitors::atHome, true);
        List<Answer> answers = visitors.ask(sites, Visitors::atHome);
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
            judge(rules, visitors.ask(early, by(Client.STRANGER, visitors::throughTheFleet)));
            assertThat(visitors.ask(markers, by(Client.OWNER, visitors::throughTheFleet)))
                    .filteredOn(
                            one -> one.visit().name().equals(one.visit().site().host()))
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
        while (!findings.containsAll(open) && Instant.now().isBefore(progress.plus(STABLE))) {
            await().pollDelay(Duration.ofMillis(700)).until(() -> true);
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
