package org.bolabaden.outrider.alone;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/** What happens to one backend. The episodes overlap, and all servers are healthy from {@link #END} on. */
record Story(
        DrawnBackend backend,
        Traffic traffic,
        List<Episode> episodes,
        List<Command> commands,
        List<Agent.Reply> agentReplies) {
    static final int BEGIN = 8;
    static final int END = 64;

    record Episode(int server, Behaviour behaviour, double from, double to) {}

    static Story draw(int number, Theme theme, Dice dice) {
        DrawnBackend backend = new BackendDraw(number, theme, dice).backend();
        Traffic traffic = Traffic.draw(dice, backend, theme.errors());
        Story story = new Story(backend, traffic, new ArrayList<>(), new ArrayList<>(), new ArrayList<>());
        if (backend.isDatabase() && theme.errors()) {
            story.addRestarts(dice);
        } else {
            // A rate limit and SRV weights matter once Outrider has a reason to shift load.
            story.addTrouble(
                    dice,
                    theme.errors()
                            && !traffic.limit().exists()
                            && backend.weights().isFile());
        }
        for (int left = dice.oneOf(0, 0, 1, 1, 2); left > 0; left--) {
            story.addTrouble(dice, theme.errors());
        }
        new OperatorDraw(story, theme, dice).draw();
        if (traffic.limit().queues() && theme.errors()) {
            story.addSharedFaults(dice);
        }
        return story;
    }

    boolean movesServers() {
        return commands.stream().anyMatch(command -> command.leaves() != AppServer.Left.NOTHING);
    }

    /** Where episodes of one server overlap, the worst counts. */
    Behaviour behaviour(int server, double at) {
        return episodes.stream()
                .filter(one -> one.server() == server && one.from() <= at && at < one.to())
                .map(Episode::behaviour)
                .max(Comparator.naturalOrder())
                .orElse(Behaviour.HEALTHY);
    }

    private void addTrouble(Dice dice, boolean errors) {
        int server = dice.below(backend.servers().size());
        double early = dice.between(BEGIN, 30);
        double anyTime = dice.between(BEGIN, END - 8);
        switch (dice.below(errors ? 14 : 4)) {
            case 0, 1, 2, 3 -> add(server, Behaviour.SLOW, early, dice.between(25, 50));
            case 4, 5, 6 -> addDeploys(dice, early);
            case 7, 8 -> add(server, Behaviour.FAILS_CHECKS, anyTime, dice.between(2, 9));
            case 9 -> add(server, Behaviour.FAILS_PAGES, early, dice.between(10, 35));
            case 10 -> add(server, Behaviour.FROZEN, anyTime, dice.between(3, 20));
            case 11, 12 -> add(server, Behaviour.DEAD, anyTime, dice.between(3, 25));
            default -> {
                Behaviour outage = dice.oneOf(Behaviour.DEAD, Behaviour.STARTING, Behaviour.FAILS_PAGES);
                double length = dice.between(5, 30);
                backend.eachServer().forEach(each -> add(each, outage, early, length));
            }
        }
    }

    /** What all servers depend on is away for some seconds, again and again. Their checks may notice that or not. */
    private void addSharedFaults(Dice dice) {
        Behaviour fault = dice.oneOf(Behaviour.STARTING, Behaviour.STARTING, Behaviour.FROZEN, Behaviour.FAILS_PAGES);
        for (double at = dice.between(BEGIN, 25); at < END - 12; at += dice.between(18, 30)) {
            double from = at;
            double length = dice.between(2, 10);
            backend.eachServer().forEach(server -> add(server, fault, from, length));
        }
    }

    /** Up to three rolling deploys, whose script may take each server out first. */
    private void addDeploys(Dice dice, double from) {
        double dead = dice.between(1, 7);
        double starting = dice.oneOf(0, 2, 5);
        double each = dead + starting + dice.between(2, 5);
        String state = dice.oneOf("", "", "drain", "maint");
        int restarts = backend.servers().size() * dice.oneOf(1, 2, 3);
        for (int i = 0; i < restarts && from + (i + 1) * each < END; i++) {
            int server = i % backend.servers().size();
            double at = from + i * each;
            add(server, Behaviour.DEAD, at, dead);
            add(server, Behaviour.STARTING, at, dead + starting);
            if (!state.isEmpty()) {
                commands.add(Command.set(at - 1, server, "state " + state));
                commands.add(Command.set(at + dead + starting + 0.5, server, "state ready"));
            }
        }
    }

    /** Quick restarts of a database's primary, most of which its {@code fall} hides. */
    private void addRestarts(Dice dice) {
        for (double at = dice.between(BEGIN, 20); at < END - 5; at += dice.between(18, 40)) {
            add(0, Behaviour.DEAD, at, dice.between(1, backend.check().shortestFall() + 1));
        }
    }

    void add(int server, Behaviour behaviour, double from, double length) {
        episodes.add(new Episode(server, behaviour, from, Math.min(END, from + length)));
    }
}
