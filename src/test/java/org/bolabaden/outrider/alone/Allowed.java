package org.bolabaden.outrider.alone;

import java.util.function.Predicate;
import org.bolabaden.outrider.core.haproxy.HaproxyVersion;

/** The differences from HAProxy alone that are no finding. Each has its words in docs/limits.md. */
enum Allowed {
    EJECTED_SERVER_WAITS("can wait up to five minutes for its next try") {
        @Override
        boolean applies(History history, int server, double at) {
            return history.behaviours(server, 0, at).anyMatch(Behaviour::failsClients)
                    && history.reported(
                            server,
                            "backend_ejected",
                            "backend_readmitted",
                            at - history.backend.check().longestRise() - StateRules.SLACK,
                            at);
        }
    },
    TRIAL_AFTER_ERRORS("A page that fails at all servers can cost a healthy server most of its weight") {
        @Override
        boolean applies(History history, int server, double at) {
            return at < history.round.stoppedAt
                    && history.requests(at - 100, at)
                            .anyMatch(request -> request.brokenPage() || request.ours() == Outcome.FAILED)
                    && history.events(server)
                            .anyMatch(event ->
                                    event.path("reason").asText().matches("on trial.*|\\d+% of its requests fail.*")
                                            && history.round.timeOf(event) <= at + 1
                                            && history.round.timeOf(event) > at - 45);
        }
    },
    WEIGHTS_OUTLAST_A_KILL("the weights of a killed Outrider stay until it starts again") {
        @Override
        boolean applies(History history, int server, double at) {
            return at < history.round.stoppedAt
                    && history.samples(at - StateRules.SLACK, at).anyMatch(sample -> !sample.running())
                    && (history.round.scenario.version() == HaproxyVersion.V2_6
                            || history.round
                                    .kill
                                    .filter(kill -> history.round.reloaded(kill.at(), kill.at()))
                                    .isPresent());
        }
    },
    SMALL_WEIGHT_IS_MISTAKEN("Outrider may undo any other weight") {
        @Override
        boolean applies(History history, int server, double at) {
            return history.commands(0, at)
                    .filter(command -> command.server() == server && command.setsWeight())
                    .anyMatch(command -> {
                        History.Sample next =
                                history.samples(command.at(), at).findFirst().orElseThrow();
                        int weight = next.alone().get(server).weight();
                        return weight > 0
                                && (weight < 10 || weight % 5 != 0)
                                && history.samples(command.at() - 2, next.at()).anyMatch(History.Sample::isScaled)
                                && (history.samples(command.at(), command.at() + 2)
                                                .anyMatch(sample -> !sample.running())
                                        || history.round.reloaded(command.at(), command.at() + 2));
                    });
        }
    },
    OPERATOR_HAS_SET_A_WEIGHT("that you have set on the socket") {
        @Override
        boolean applies(History history, int server, double at) {
            return history.commands(0, at).anyMatch(command -> command.setsWeight() && !command.sets("weight 0"));
        }
    },
    SLOW_AT_THE_START("It misses servers that were mostly slow then") {
        @Override
        boolean applies(History history, int server, double at) {
            return history.round
                    .kill
                    .filter(kill -> kill.restartAt() < at
                            && history.behaviours(server, kill.restartAt() + StateRules.SLACK, at)
                                    .allMatch(Behaviour.SLOW::equals))
                    .isPresent();
        }
    },
    SLOW_BESIDE_ONE_OTHER("Beside only one other server, it must have seen the slow one faster") {
        @Override
        boolean applies(History history, int server, double at) {
            double since = history.changes.stream()
                    .filter(change -> change.server() == server && change.at() <= at)
                    .mapToDouble(History.Change::at)
                    .max()
                    .orElse(0);
            return history.behaviour(server, at) == Behaviour.SLOW
                    && history.samples(at - 1, at)
                            .anyMatch(sample -> WeightRules.peers(history, sample, server)
                                            .filter(peer -> !WeightRules.isCanary(sample, peer))
                                            .count()
                                    < 2)
                    && history.samples(since - StateRules.SLACK, at)
                            .anyMatch(sample -> !sample.running() || !sample.bothUse(server));
        }
    },
    SLOW_AMONG_LONG_POLLS("Among many long polls, a slow server can keep most of its weight") {
        @Override
        boolean applies(History history, int server, double at) {
            return history.behaviour(server, at) == Behaviour.SLOW
                    && history.story.traffic().hasLongPolls(history.backend);
        }
    },
    SLOW_AFTER_ITS_START("A server that stays slow after its start gets most of its share for a minute") {
        @Override
        boolean applies(History history, int server, double at) {
            return history.behaviours(server, at - 30, at).allMatch(Behaviour.SLOW::equals)
                    && history.samples(0, at - 30)
                            .anyMatch(sample -> !sample.ours().get(server).serves());
        }
    },
    UNCHECKED_SERVER_IS_DAMPED("A listed server without `check` in haproxy.cfg gets flap damping") {
        @Override
        boolean applies(History history, int server, double at) {
            return history.round.scenario.mode() == Scenario.Mode.LISTED
                    && history.backend.check().form() == CheckForm.NONE
                    && history.reported(server, "backend_held", "backend_released", at - StateRules.SLACK, at);
        }
    },
    UNCHECKED_SERVER_OUTLASTS_A_KILL(
            "a server without `check` stays down if Outrider is killed during its outage and loses its `state_dir`") {
        @Override
        boolean applies(History history, int server, double at) {
            Scenario scenario = history.round.scenario;
            return scenario.mode() != Scenario.Mode.OBSERVE
                    && history.backend.check().form() == CheckForm.NONE
                    && history.round
                            .kill
                            .filter(kill -> kill.losesState() && kill.at() < at)
                            .filter(kill -> (scenario.version() == HaproxyVersion.V2_6
                                            && isDown(history, server, kill.at(), kill.at() + 2))
                                    || history.round.reloads.stream()
                                            .anyMatch(reload -> reload.from() <= kill.at() + 0.5
                                                    && reload.to() >= kill.at()
                                                    && isDown(
                                                            history, server, reload.from() - 0.5, reload.from() + 0.5)))
                            .isPresent();
        }
    },
    DOWN_IS_SAID_TWICE("Outrider cannot see your `health down` for a server that it has taken out") {
        @Override
        boolean applies(History history, int server, double at) {
            return history.backend.check().form() == CheckForm.NONE
                    && history.commands(0, at)
                            .filter(command -> command.server() == server && command.sets("health down"))
                            .anyMatch(command -> isDown(history, server, command.at() - 1, command.at() - 0.1));
        }
    },
    STATUS_COUNTS_ANEW("can miss that for some seconds after a reload or a stall, or after a server goes in or out") {
        @Override
        boolean applies(History history, int server, double at) {
            Predicate<History.Sample> in = sample -> sample.ours().get(server).serves();
            return history.round.reloaded(at - 10, at)
                    || history.round.stalled(at - 1, at)
                    || (history.samples(at - 15, at).anyMatch(in)
                            && !history.samples(at - 15, at).allMatch(in));
        }
    },
    STATUS_RECOVERS_LATE("can call it down for up to a minute after its recovery") {
        @Override
        boolean applies(History history, int server, double at) {
            return history.behaviours(server, at - 60, at).anyMatch(Behaviour::failsClients);
        }
    },
    LAST_SERVER_SKIPS_ITS_RISE("If no other server is up, not even a `backup`, it can skip its `rise`") {
        @Override
        boolean applies(History history, int server, double at) {
            DrawnCheck check = history.backend.check();
            double returned = history.sameSince(server, at);
            double removed = history.sameSince(server, returned - 0.01);
            return history.samples(returned - 2, returned + 1)
                            .anyMatch(sample -> history.backend
                                    .eachServer()
                                    .allMatch(other -> other == server
                                            || !sample.ours().get(other).serves()
                                            || history.behaviour(other, sample.at())
                                                    .failsClients()))
                    && !history.behaviours(server, removed, removed + check.longestFall() + 2)
                            .allMatch(check.form()::fails);
        }
    },
    DOUBTFUL_OUTAGE_NEEDS_A_RISE("that HAProxy alone would have noticed only by chance") {
        @Override
        boolean applies(History history, int server, double at) {
            DrawnCheck check = history.backend.check();
            double removed = history.sameSince(server, at);
            return history.samples(at - 1, at)
                            .anyMatch(sample -> !sample.ours().get(server).up()
                                    && sample.alone().get(server).up())
                    && history.changes.stream()
                            .filter(change -> change.server() == server)
                            .filter(change -> change.at() <= removed && change.at() > removed - check.longestFall() - 1)
                            .anyMatch(change -> history.behaviours(
                                            server, change.at(), change.at() + check.shortestFall())
                                    .allMatch(check.form()::fails));
        }
    },
    UNWRITTEN_FALL("If haproxy.cfg has no `fall`") {
        @Override
        boolean applies(History history, int server, double at) {
            return history.backend.check().fall() == 0 && history.round.scenario.mode() == Scenario.Mode.LISTED;
        }
    };

    final String documented;

    Allowed(String documented) {
        this.documented = documented;
    }

    abstract boolean applies(History history, int server, double at);

    private static boolean isDown(History history, int server, double from, double to) {
        return history.samples(from, to)
                .anyMatch(sample -> !sample.ours().get(server).up());
    }

    /** Whether a server that has recovered may still be out. */
    static boolean staysOut(History history, int server, double at) {
        return UNCHECKED_SERVER_OUTLASTS_A_KILL.applies(history, server, at)
                || (at < history.round.stoppedAt
                        && (EJECTED_SERVER_WAITS.applies(history, server, at)
                                || UNCHECKED_SERVER_IS_DAMPED.applies(history, server, at)));
    }
}
