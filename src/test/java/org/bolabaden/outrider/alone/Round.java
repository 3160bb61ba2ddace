package org.bolabaden.outrider.alone;

import io.vertx.core.Future;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Plays a scenario. One thread makes all changes and takes all samples, so no sample sees a change in only one HAProxy.
 */
final class Round {
    private static final Duration SAMPLE_INTERVAL = Duration.ofMillis(400);
    private static final double STATUS_INTERVAL = 3;
    // The manual promises the weights back within half a minute, but a trial among few clients must end first.
    private static final double RECOVERY = 70;
    private static final double LONGEST_RISE = 25;

    private final Ports ports;
    private final Farm farm;
    private final List<DrawnHaproxy> both;
    private final DrawnOutrider outrider;
    private final RoundLog log;
    private final List<History> histories;
    private final Schedule schedule = new Schedule();
    private double statusDue;

    private Round(Scenario scenario, Ports ports, Farm farm, List<DrawnHaproxy> both, DrawnOutrider outrider) {
        this.ports = ports;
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
        try (Farm farm = new Farm(ports)) {
            farm.open(scenario.stories());
            try (var alone = new DrawnHaproxy(scenario, ports, ports.alone(), directory.resolve("alone.state"));
                    var ours = new DrawnHaproxy(scenario, ports, ports.ours(), directory.resolve("ours.state"));
                    var outrider = new DrawnOutrider(
                            scenario, ports, ours.process, Files.createDirectory(directory.resolve("outrider")))) {
                alone.awaitSrvRecords();
                ours.awaitSrvRecords();
                outrider.launch();
                outrider.awaitStart();
                return new Round(scenario, ports, farm, List.of(alone, ours), outrider).playUnlessCrashed();
            }
        }
    }

    private List<History> playUnlessCrashed() throws Exception {
        try {
            play();
        } catch (RuntimeException failed) {
            double at = log.now();
            farm.stopClients();
            if (!both.getLast().dies()) {
                throw failed;
            }
            if (both.getFirst().dies()) {
                // An operator's command can crash HAProxy 2.6 without Outrider. Such a round compares nothing.
                return List.of();
            }
            log.crashedAt = OptionalDouble.of(at);
        }
        return histories;
    }

    private void play() throws Exception {
        histories.forEach(this::scheduleStory);
        log.scenario.reloads().forEach(this::scheduleReload);
        log.scenario.stalls().forEach(stall -> schedule.add(stall.at(), () -> stall(stall)));
        log.scenario.kill().ifPresent(this::scheduleKill);
        schedule.add(Story.END, () -> changeAllServers(app -> app.leave(AppServer.Left.NOTHING)));
        schedule.add(Story.END, () -> changeAllServers(app -> app.limit(RateLimit.NONE)));
        histories.forEach(farm::startClients);
        farm.watchForPauses(log);
        while (!schedule.isDone() || !outrider.hasStarted()) {
            step();
        }
        outrider.awaitStart();
        log.calmAt = log.now();
        goOnUntil(RECOVERY, Rule.SAME_ONCE_HEALTHY, Rule.STATUS_RECOVERS);
        outrider.stop();
        log.stoppedAt = log.now();
        goOnUntil(LONGEST_RISE, Rule.SAME_AFTER_STOP);
        farm.stopClients();
    }

    private void goOnUntil(double timeout, Rule... rules) throws Exception {
        double deadline = log.now() + timeout;
        List<History> open = new ArrayList<>(histories);
        while (!open.isEmpty() && log.now() < deadline) {
            step();
            open.removeIf(history ->
                    Stream.of(rules).allMatch(rule -> rule.judge(history).isEmpty()));
        }
    }

    private void step() throws Exception {
        Thread.sleep(SAMPLE_INTERVAL);
        schedule.runUntil(log.storyTime());
        farm.awaitChanges();
        var alone = both.getFirst().servers();
        var ours = both.getLast().servers();
        for (History history : histories) {
            List<ServerRow> without = alone.rows(history.backend);
            List<ServerRow> with = ours.rows(history.backend);
            List<ServerRow> judged =
                    history.backend.balance().equals("leastconn") ? ServerRow.withRestsAsWeights(with, without) : with;
            double at = log.now();
            history.samples.add(new History.Sample(at, outrider.hasStarted(), without, judged));
            history.backend
                    .eachServer()
                    .filter(server -> !judged.get(server).equals(with.get(server)))
                    .forEach(server -> history.rests.add(new History.Rest(at, server)));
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
        for (Agent.Reply reply : history.story.agentReplies()) {
            schedule.add(reply.at(), () -> {
                history.agentReplies.add(new Agent.Reply(log.now(), reply.server(), reply.text()));
                farm.agent(history.backend, reply.server()).reply(reply.text());
            });
        }
    }

    private void change(History history, int server, Behaviour behaviour) {
        if (history.behaviour(server, log.now()) != behaviour) {
            history.changes.add(new History.Change(log.now(), server, behaviour));
            farm.change(history.backend, server, app -> app.become(behaviour));
        }
    }

    private void changeAllServers(Function<AppServer, Future<?>> change) {
        histories.forEach(history ->
                history.backend.eachServer().forEach(server -> farm.change(history.backend, server, change)));
        farm.awaitChanges();
    }

    private void send(History history, Command command) {
        Command sent = command.sentAt(log.now());
        history.commands.add(sent);
        for (DrawnHaproxy haproxy : both) {
            String response = haproxy.send(history.backend, command.server(), ports.fill(command.line()));
            history.responses.putIfAbsent(sent, response);
        }
        if (command.leaves() != AppServer.Left.NOTHING) {
            farm.change(history.backend, command.server(), app -> app.leave(command.leaves()));
        }
    }

    private void stall(Stall stall) throws Exception {
        double from = log.now();
        stall.hit(both);
        log.stalls.add(new RoundLog.Span(from, log.now()));
    }

    private void scheduleKill(Scenario.Kill kill) {
        schedule.add(kill.at(), () -> {
            double at = log.now();
            log.kill = Optional.of(new Scenario.Kill(at, at + kill.restartAt() - kill.at(), kill.losesState()));
            outrider.kill(kill.losesState());
        });
        schedule.add(kill.restartAt(), outrider::launch);
    }

    private void scheduleReload(Scenario.Reload reload) {
        double[] savedAt = new double[1];
        schedule.add(reload.savedAt(), () -> savedAt[0] = log.now());
        both.forEach(haproxy -> schedule.add(reload.savedAt(), haproxy::saveStates));
        schedule.add(reload.at(), () -> {
            // A reload brings back the addresses in the file.
            changeAllServers(app -> app.leave(AppServer.Left.NOTHING));
            for (DrawnHaproxy haproxy : both) {
                haproxy.reload();
            }
            both.forEach(DrawnHaproxy::awaitSrvRecords);
            log.reloads.add(new RoundLog.Span(savedAt[0], log.now()));
        });
    }
}
