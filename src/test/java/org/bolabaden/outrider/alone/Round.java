package org.bolabaden.outrider.alone;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Plays a scenario. One thread makes all changes and takes all samples, so no sample sees a change in only one HAProxy. */
final class Round {
    private static final Duration SAMPLE_INTERVAL = Duration.ofMillis(400);
    private static final double STATUS_INTERVAL = 3;
    // The manual promises the weights back within half a minute, but a trial among few clients must end first.
    private static final double RECOVERY = 70;
    private static final double LONGEST_RISE = 25;

    private final Farm farm;
    private final List<DrawnHaproxy> both;
    private final DrawnOutrider outrider;
    private final RoundLog log;
    private final List<History> histories;
    private final Schedule schedule = new Schedule();
    private double statusDue;

    private Round(Scenario scenario, Farm farm, List<DrawnHaproxy> both, DrawnOutrider outrider) {
        this.farm = farm;
        this.both = both;
        this.outrider = outrider;
        log = new RoundLog(scenario, outrider.sidecar.events());
        histories = scenario.stories().stream()
                .map(story -> new History(log, story))
                .toList();
    }

    static List<History> play(Scenario scenario, Path directory) throws Exception {
        Ports ports = Ports.free();
        String file = ports.fill(scenario.haproxyFile());
        try (Farm farm = new Farm(ports)) {
            scenario.stories().stream()
                    .map(Story::backend)
                    .forEach(backend ->
                            backend.eachServer().forEach(server -> farm.set(backend, server, Behaviour.HEALTHY)));
            farm.awaitChanges();
            try (var alone = new DrawnHaproxy(
                            scenario.version(), file, ports.alone(), directory.resolve("alone.state"));
                    var ours =
                            new DrawnHaproxy(scenario.version(), file, ports.ours(), directory.resolve("ours.state"));
                    var outrider = new DrawnOutrider(
                            scenario, ports, ours.process, Files.createDirectory(directory.resolve("outrider")))) {
                outrider.launch();
                outrider.awaitStart();
                return new Round(scenario, farm, List.of(alone, ours), outrider).play();
            }
        }
    }

    private List<History> play() throws Exception {
        histories.forEach(this::scheduleStory);
        log.scenario.reloads().forEach(this::scheduleReload);
        log.scenario.kill().ifPresent(kill -> {
            schedule.add(kill.at(), () -> outrider.kill(kill.losesState()));
            schedule.add(kill.restartAt(), outrider::launch);
        });
        histories.forEach(farm::startClients);
        farm.watchForPauses(log);
        while (log.now() < Story.END || !schedule.isDone() || !outrider.hasStarted()) {
            step();
        }
        outrider.awaitStart();
        log.calmAt = log.now();
        goOnUntil(RECOVERY, Rule.SAME_ONCE_HEALTHY, Rule.STATUS_RECOVERS);
        outrider.stop();
        log.stoppedAt = log.now();
        goOnUntil(LONGEST_RISE, Rule.SAME_AFTER_STOP);
        farm.stopClients();
        return histories;
    }

    private void goOnUntil(double patience, Rule... rules) throws Exception {
        double deadline = log.now() + patience;
        List<History> open = new ArrayList<>(histories);
        while (!open.isEmpty() && log.now() < deadline) {
            step();
            open.removeIf(history ->
                    Stream.of(rules).allMatch(rule -> rule.judge(history).isEmpty()));
        }
    }

    private void step() throws Exception {
        Thread.sleep(SAMPLE_INTERVAL);
        schedule.runUntil(log.now());
        farm.awaitChanges();
        var alone = both.getFirst().servers();
        var ours = both.getLast().servers();
        for (History history : histories) {
            String name = history.backend.name();
            history.samples.add(new History.Sample(log.now(), outrider.hasStarted(), alone.get(name), ours.get(name)));
        }
        if (outrider.hasStarted() && log.now() > statusDue) {
            double at = log.now();
            statusDue = at + STATUS_INTERVAL;
            outrider.askForStatus(overview -> log.statuses.add(new RoundLog.Status(at, overview)));
        }
    }

    private void scheduleStory(History history) {
        for (Story.Episode episode : history.story.episodes()) {
            for (double at : List.of(episode.from(), episode.to())) {
                schedule.add(
                        at, () -> change(history, episode.server(), history.story.behaviour(episode.server(), at)));
            }
        }
        history.story.commands().forEach(command -> schedule.add(command.at(), () -> send(history, command)));
    }

    private void change(History history, int server, Behaviour behaviour) {
        if (history.behaviour(server, log.now()) != behaviour) {
            history.changes.add(new History.Change(log.now(), server, behaviour));
            farm.set(history.backend, server, behaviour);
        }
    }

    private void send(History history, Story.Command command) {
        String line = "set server %s/s%d %s".formatted(history.backend.name(), command.server(), command.arguments());
        history.commands.add(new Story.Command(log.now(), command.server(), command.arguments()));
        both.forEach(haproxy -> haproxy.process.byHand(line));
    }

    private void scheduleReload(Scenario.Reload reload) {
        both.forEach(haproxy -> schedule.add(reload.savedAt(), haproxy::saveStates));
        schedule.add(reload.at(), () -> {
            for (DrawnHaproxy haproxy : both) {
                haproxy.reload();
            }
            log.reloads.add(new RoundLog.Span(reload.savedAt(), log.now()));
        });
    }
}
