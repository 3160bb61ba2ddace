package org.bolabaden.outrider.alone;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/** What happens to one backend. The episodes overlap, and all servers are healthy from {@link #END} on. */
record Story(DrawnBackend backend, Traffic traffic, List<Episode> episodes, List<Command> commands) {
    static final int BEGIN = 8;
    static final int END = 64;

    record Episode(int server, Behaviour behaviour, double from, double to) {}

    /** An operator's {@code set server}, with such arguments as {@code state drain}. */
    record Command(double at, int server, String arguments) {
        boolean setsWeight() {
            return arguments.startsWith("weight");
        }
    }

    static Story draw(int number, boolean errors, Dice dice) {
        DrawnBackend backend = DrawnBackend.draw(number, dice);
        Story story = new Story(backend, Traffic.draw(dice, backend, errors), new ArrayList<>(), new ArrayList<>());
        for (int left = dice.oneOf(1, 1, 2, 2, 3); left > 0; left--) {
            story.addTrouble(dice, errors);
        }
        if (dice.percent(30)) {
            story.addCommands(dice);
        }
        return story;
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
                commands.add(new Command(at - 1, server, "state " + state));
                commands.add(new Command(at + dead + starting + 0.5, server, "state ready"));
            }
        }
    }

    private void addCommands(Dice dice) {
        String arguments = dice.oneOf(
                "state drain", "state maint", "weight 0", "weight 1", "weight 5", "weight 100", "weight 50%");
        Command first = new Command(
                dice.between(BEGIN, END - 10), dice.below(backend.servers().size()), arguments);
        commands.add(first);
        if (dice.percent(50)) {
            commands.add(new Command(
                    dice.between(first.at() + 2, END),
                    first.server(),
                    first.setsWeight() ? "weight 100%" : "state ready"));
        }
    }

    private void add(int server, Behaviour behaviour, double from, double length) {
        episodes.add(new Episode(server, behaviour, from, Math.min(END, from + length)));
    }
}
