package org.bolabaden.outrider.alone;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.bolabaden.outrider.apply.haproxy.HaproxyVersion;

/** All that a seed decides. Any fifteen seeds in a row have each mode with each HAProxy. */
record Scenario(
        long seed, HaproxyVersion version, Mode mode, List<Reload> reloads, Optional<Kill> kill, List<Story> stories) {
    private static final List<HaproxyVersion> VERSIONS =
            List.of(HaproxyVersion.V2_6, HaproxyVersion.V3_2, HaproxyVersion.V3_4);
    private static final List<Mode> MODES = List.of(Mode.FOLLOW, Mode.FOLLOW, Mode.FOLLOW, Mode.LISTED, Mode.OBSERVE);

    enum Mode {
        FOLLOW,
        LISTED,
        OBSERVE
    }

    /** The state file is written at {@code savedAt}. */
    record Reload(double savedAt, double at) {}

    record Kill(double at, double restartAt, boolean losesState) {}

    /** A backend's story depends only on the seed and its number, so it can be replayed without the others. */
    static Scenario draw(long seed, IntStream backends) {
        Dice dice = new Dice(seed * 1000 + 999);
        List<Reload> reloads = new ArrayList<>();
        for (double at = dice.between(15, 70); at < Story.END - 3; at += dice.between(6, 60)) {
            reloads.add(new Reload(at, at + dice.oneOf(0, 1, 3)));
        }
        double killAt = dice.between(25, Story.END - 6);
        Kill kill = new Kill(killAt, killAt + dice.oneOf(0, 2, 6), dice.percent(50));
        boolean killed = dice.percent(65);
        // A bug that errors provoke can hide all others in its round, so some rounds have only slow servers.
        boolean errors = dice.percent(75);
        return new Scenario(
                seed,
                VERSIONS.get(Math.floorMod(seed, VERSIONS.size())),
                MODES.get(Math.floorMod(seed, MODES.size())),
                reloads,
                killed ? Optional.of(kill) : Optional.empty(),
                backends.mapToObj(number -> Story.draw(number, errors, new Dice(seed * 1000 + number)))
                        .toList());
    }

    String haproxyFile() {
        return """
                global
                    maxconn 2000
                    server-state-file {stateFile}
                defaults
                    timeout connect 2s
                    timeout client 1m
                    timeout server 4s
                """ + stories.stream().map(story -> story.backend().text()).collect(Collectors.joining());
    }

    String servicesFile() {
        return "version: 1\n" + section("http", true) + section("tcp", false);
    }

    private String section(String name, boolean http) {
        String entries = stories.stream()
                .map(Story::backend)
                .filter(backend -> backend.http() == http)
                .map(DrawnBackend::listed)
                .collect(Collectors.joining());
        return entries.isEmpty() ? "" : name + ":\n" + entries;
    }

    @Override
    public String toString() {
        return "seed " + seed + ", " + version + ", " + mode;
    }
}
