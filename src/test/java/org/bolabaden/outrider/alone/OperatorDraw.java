package org.bolabaden.outrider.alone;

import org.bolabaden.outrider.alone.DrawnServer.Role;

/** Adds to a story what its operator and its agents do. */
record OperatorDraw(Story story, Theme theme, Dice dice) {
    /** Both HAProxies have asked an agent within this time. */
    static final double AGENT_PHASE = 4;

    // HAProxy waits a second before each of its three retries.
    private static final double LONGEST_RETRIES = 4;

    void draw() {
        DrawnBackend backend = story.backend();
        int last = backend.servers().size() - 1;
        // Outrider has most to undo at a server that is in trouble.
        int server = dice.percent(60) ? story.episodes().getFirst().server() : dice.below(last + 1);
        double from = dice.between(Story.BEGIN, Story.END - 22);
        double to = dice.between(from + 12, Story.END - 5);
        if (backend.has(last, Role.ADDED)) {
            addServer(last, from, to);
        } else if (backend.weights() == WeightSource.AGENT) {
            useAgent(server, from, to);
        } else if (dice.percent(45)) {
            boolean ownAddresses = !backend.weights().hasSrvRecords();
            switch (dice.below(!ownAddresses ? 5 : theme.fixedServers() ? 8 : 11)) {
                case 0, 1 -> setState(server, from, to);
                case 2, 3, 4 -> overruleCheck(server, from, to);
                case 5, 6, 7 -> setWeight(server, from, to);
                case 8, 9 -> move(server, from);
                default -> delete(server, from);
            }
        }
    }

    private void setState(int server, double from, double to) {
        boolean byVerb = dice.percent(33);
        add(
                byVerb
                        ? Command.of(from, server, "disable server")
                        : Command.set(from, server, "state " + dice.oneOf("drain", "maint")));
        if (dice.percent(50)) {
            add(byVerb ? Command.of(to, server, "enable server") : Command.set(to, server, "state ready"));
        }
    }

    private void setWeight(int server, double from, double to) {
        add(Command.set(from, server, "weight " + dice.oneOf("0", "1", "5", "100", "50%")));
        if (dice.percent(50)) {
            add(Command.set(to, server, "weight 100%"));
        }
    }

    private void overruleCheck(int server, double from, double to) {
        String health = dice.oneOf("", "up", "up", "down", "stopping");
        if (story.backend().check().form() == CheckForm.NONE) {
            add(Command.set(from, server, "health " + dice.oneOf("down", "stopping")));
            undo(Command.set(to, server, "health up"));
            return;
        }
        if (health.isEmpty() || dice.percent(70)) {
            add(Command.of(from, server, "disable health"));
            undo(Command.of(to, server, "enable health"));
        }
        if (!health.isEmpty()) {
            add(Command.set(from, server, "health " + health));
        }
        if (theme.errors() && health.matches("|up")) {
            // The operator keeps a server in whose health check is wrong, or that was away for a moment.
            double since = from - dice.between(1, 6);
            boolean restarts = dice.percent(40);
            story.add(
                    server, restarts ? Behaviour.DEAD : Behaviour.FAILS_CHECKS, since, (restarts ? from : to) - since);
        }
    }

    private void move(int server, double at) {
        DrawnBackend backend = story.backend();
        String spare = backend.spareAddress(server);
        add(Command.set(
                at,
                server,
                dice.oneOf(
                        "addr " + spare,
                        "addr " + spare + " port {sparePort}",
                        "addr " + backend.address(server) + " port {sparePort}",
                        "check-port {sparePort}",
                        "check-addr " + spare)));
    }

    private void addServer(int server, double from, double to) {
        add(new Command(
                from,
                server,
                "add server " + Command.SERVER + " " + story.backend().settings(server)));
        add(Command.of(from, server, "enable health"));
        add(Command.of(from, server, "enable server"));
        if (dice.percent(50)) {
            delete(server, to);
        }
    }

    /**
     * HAProxy 2.6 frees a server that a request is about to retry, and may crash at any later time, with or without
     * Outrider. So the operator lets the retries at a dead server end first.
     */
    private void delete(int server, double at) {
        boolean retried = story.episodes().stream()
                .anyMatch(episode -> episode.server() == server
                        && episode.behaviour() == Behaviour.DEAD
                        && episode.from() < at + 1
                        && episode.to() > at - LONGEST_RETRIES);
        double deletedAt = retried ? at + LONGEST_RETRIES : at;
        add(Command.of(at, server, "disable server"));
        add(Command.of(deletedAt, server, "shutdown sessions server"));
        add(Command.of(deletedAt, server, "del server"));
    }

    private void useAgent(int server, double from, double to) {
        String reply = dice.oneOf("25%", "50%", "0%", "down", "stopped");
        switch (dice.below(4)) {
            case 0, 1 -> reply(server, reply, from, to);
            case 2 -> {
                add(Command.of(from, server, "disable agent"));
                reply(server, reply, from + AGENT_PHASE, to + AGENT_PHASE);
                undo(Command.of(to, server, "enable agent"));
            }
            default -> {
                // HAProxy takes "agent down" only while the agent is enabled.
                add(Command.set(from, server, "agent down"));
                add(Command.of(from, server, "disable agent"));
                undo(Command.of(to, server, "enable agent"));
                add(Command.set(to, server, "agent up"));
            }
        }
    }

    private void reply(int server, String text, double from, double to) {
        story.agentReplies().add(new Agent.Reply(from, server, text));
        story.agentReplies().add(new Agent.Reply(to, server, Agent.ALL_WELL));
    }

    /** A reload with an old state file can bring back what was undone, so the operator repeats it at the end. */
    private void undo(Command command) {
        add(command);
        add(command.sentAt(Story.END));
    }

    private void add(Command command) {
        story.commands().add(command);
    }
}
