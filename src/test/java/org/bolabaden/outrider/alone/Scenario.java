package org.bolabaden.outrider.alone;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.bolabaden.outrider.core.haproxy.HaproxyVersion;

/** All that a seed decides. Any fifteen seeds in a row have each mode with each HAProxy. */
record Scenario(
        long seed,
        HaproxyVersion version,
        Mode mode,
        Theme theme,
        List<Reload> reloads,
        List<Stall> stalls,
        Optional<Kill> kill,
        List<Story> stories) {
    /** The backend of idle servers that makes {@code show servers state} longer than HAProxy's buffer of 16 kB. */
    static final String SPARES = "spares-" + "x".repeat(60);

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
        HaproxyVersion version = VERSIONS.get(Math.floorMod(seed, VERSIONS.size()));
        Mode mode = MODES.get(Math.floorMod(seed, MODES.size()));
        Theme theme = Theme.draw(dice, mode == Mode.LISTED);
        return new Scenario(
                seed,
                version,
                mode,
                theme,
                reloads,
                dice.percent(version == HaproxyVersion.V3_2 ? 60 : 20) ? stalls(dice) : List.of(),
                killed ? Optional.of(kill) : Optional.empty(),
                backends.mapToObj(number -> Story.draw(number, theme, new Dice(seed * 1000 + number)))
                        .toList());
    }

    /** The stalls come close together, so that most of the round is judged in full. */
    private static List<Stall> stalls(Dice dice) {
        double first = dice.between(Story.BEGIN, Story.END - 12);
        return IntStream.range(0, 4)
                .mapToObj(i -> new Stall(first + 3 * i, dice.oneOf(3, 4)))
                .toList();
    }

    String haproxyFile() {
        return """
                global
                    maxconn 2000
                    server-state-file {stateFile}
                resolvers names
                    nameserver loopback 127.0.0.1:{dnsPort}
                    accepted_payload_size 8192
                defaults
                    timeout connect 2s
                    timeout client 1m
                    timeout server 4s
                """ + stories.stream().map(story -> story.backend().text()).collect(Collectors.joining())
                + (stalls.isEmpty() ? "" : spares());
    }

    private static String spares() {
        return IntStream.rangeClosed(1, 150)
                .mapToObj(i -> "    server s%d 127.77.255.%d:{port} disabled\n".formatted(i, i))
                .collect(Collectors.joining("", "backend " + SPARES + "\n", ""));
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
        return "seed " + seed + ", " + version + ", " + mode + ", " + theme.file() + " file"
                + (stalls.isEmpty() ? "" : ", stalls");
    }
}
