package org.bolabaden.outrider.alone;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;

/** A backend's history as text. */
final class Timeline {
    private record Line(double at, String text) {}

    private final List<Line> lines = new ArrayList<>();

    Timeline(History history) {
        RoundLog round = history.round;
        history.changes.forEach(change -> add(change.at(), "s%d becomes %s", change.server(), change.behaviour()));
        history.commands.forEach(command -> add(
                command.at(),
                "operator: %s%s",
                command.line().replace(Command.SERVER, "s" + command.server()),
                history.responses.get(command).isEmpty() ? "" : " -> " + history.responses.get(command)));
        history.agentReplies.forEach(
                reply -> add(reply.at(), "the agent of s%d says %s", reply.server(), reply.text()));
        round.stalls.forEach(stall -> add(stall.from(), "both HAProxies stand still until %.1f", stall.to()));
        round.pauses.forEach(pause -> add(pause.from(), "the machine pauses until %.1f", pause.to()));
        round.reloads.forEach(reload -> add(reload.to(), "reloaded; the states were saved at %.1f", reload.from()));
        round.kill.ifPresent(
                kill -> add(kill.at(), "kill -9, and the state is %s", kill.losesState() ? "lost" : "kept"));
        add(round.stoppedAt, "Outrider has stopped");
        history.events()
                .forEach(event -> add(
                        round.timeOf(event),
                        "    event %s %s %s",
                        event.path("event").asText(),
                        event.path("backend").asText(),
                        event.path("reason").asText()));
        addSamples(history);
        addFailures(history);
    }

    private void addSamples(History history) {
        String last = "";
        for (History.Sample sample : history.samples) {
            // A weight that moves gets a line only when it passes a power of two.
            String rough = sample.running() + " " + sample.alone()
                    + sample.ours().stream()
                            .map(row -> row.withWeight(Integer.highestOneBit(row.weight())))
                            .toList();
            if (!rough.equals(last)) {
                add(
                        sample.at(),
                        "  ours %s, alone %s%s",
                        sample.ours(),
                        sample.alone(),
                        sample.running() ? "" : ", no Outrider");
            }
            last = rough;
        }
    }

    private void addFailures(History history) {
        for (int to = 10; to < history.samples.getLast().at() + 10; to += 10) {
            List<History.Request> requests = history.requests(to - 10, to).toList();
            if (requests.stream()
                    .anyMatch(request -> request.ours() != Outcome.SERVED || request.alone() != Outcome.SERVED)) {
                add(to, "  last 10 s: %s", outcomes(requests));
            }
        }
    }

    static String outcomes(List<History.Request> requests) {
        return "ours " + count(requests, History.Request::ours) + ", alone " + count(requests, History.Request::alone);
    }

    private static Map<Outcome, Long> count(List<History.Request> requests, Function<History.Request, Outcome> side) {
        return requests.stream().collect(Collectors.groupingBy(side, TreeMap::new, Collectors.counting()));
    }

    private void add(double at, String format, Object... values) {
        lines.add(new Line(at, format.formatted(values)));
    }

    @Override
    public String toString() {
        return lines.stream()
                .sorted(Comparator.comparingDouble(Line::at))
                .map(line -> "%6.1f %s".formatted(line.at(), line.text()))
                .collect(Collectors.joining("\n"));
    }
}
