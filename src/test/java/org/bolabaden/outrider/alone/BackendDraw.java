package org.bolabaden.outrider.alone;

import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.bolabaden.outrider.alone.DrawnServer.Role;

/** Draws one backend: a database, one with affinity, one from SRV records, or a plain one. */
record BackendDraw(int number, Theme theme, Dice dice) {
    DrawnBackend backend() {
        int kind = dice.below(100);
        if (kind < 10) {
            return database();
        }
        boolean http = dice.percent(92);
        if (kind < 38) {
            return sticky(http);
        }
        return kind < 47 ? fromSrvRecords() : plain(http);
    }

    private DrawnBackend database() {
        DrawnCheck check = new DrawnCheck(
                dice.oneOf(CheckForm.CONNECT, CheckForm.CONNECT, CheckForm.TCP_CHECK, CheckForm.SERVER_PORT),
                dice.oneOf(0, 2, 3),
                0,
                dice.oneOf(0, 3, 5, 5),
                dice.oneOf(0, 2, 3));
        return backend(
                false,
                dice.oneOf("", "", "leastconn", "first"),
                dice.until(theme::allows, () -> dice.oneOf(Affinity.NONE, Affinity.DESTINATION_TABLE)),
                WeightSource.FILE,
                check,
                List.of(new DrawnServer(-1, Role.ACTIVE), new DrawnServer(-1, Role.BACKUP)));
    }

    private DrawnBackend sticky(boolean http) {
        Affinity affinity = dice.until(theme::allows, () -> Affinity.draw(dice, http));
        return backend(
                http,
                affinity.setsBalance() ? "" : weightedBalance(),
                affinity,
                WeightSource.FILE,
                DrawnCheck.draw(dice, theme),
                servers(dice.oneOf(2, 3, 3, 4, 6), Role.BACKUP, Role.DISABLED));
    }

    private DrawnBackend fromSrvRecords() {
        List<Integer> weights = dice.oneOf(List.of(1), List.of(1), List.of(10), List.of(3, 2, 2));
        return backend(
                true,
                weightedBalance(),
                Affinity.NONE,
                dice.percent(70) ? WeightSource.SRV_RECORDS : WeightSource.FILE_DESPITE_SRV_RECORDS,
                DrawnCheck.draw(dice, theme),
                IntStream.range(0, dice.oneOf(2, 3, 3))
                        .mapToObj(i -> new DrawnServer(weights.get(i % weights.size()), Role.ACTIVE))
                        .toList());
    }

    private DrawnBackend plain(boolean http) {
        boolean weighted = dice.percent(92);
        boolean agent = weighted && dice.percent(14);
        Role added = weighted && !agent && !theme.fixedServers() ? Role.ADDED : Role.BACKUP;
        return backend(
                http,
                weighted ? weightedBalance() : dice.oneOf("static-rr", "first"),
                Affinity.NONE,
                agent ? WeightSource.AGENT : WeightSource.FILE,
                DrawnCheck.draw(dice, theme),
                servers(
                        dice.oneOf(1, 2, 2, 2, 3, 3, 3, 3, 3, 4),
                        Role.BACKUP,
                        Role.BACKUP,
                        Role.DISABLED,
                        added,
                        added));
    }

    private String weightedBalance() {
        return dice.oneOf(
                "", "", "roundrobin", "roundrobin", "roundrobin", "leastconn", "leastconn", "random", "random(3)");
    }

    private DrawnBackend backend(
            boolean http,
            String balance,
            Affinity affinity,
            WeightSource weights,
            DrawnCheck check,
            List<DrawnServer> servers) {
        return new DrawnBackend(
                number,
                http,
                dice.percent(30),
                balance,
                affinity,
                weights,
                check,
                options(http, balance, affinity, weights),
                servers);
    }

    private List<String> options(boolean http, String balance, Affinity affinity, WeightSource weights) {
        String retries =
                dice.oneOf("", "", "", "retry-on all-retryable-errors", "retry-on conn-failure 503", "retry-on 404");
        String defaults = dice.oneOf("maxconn 100", "slowstart 5s", "on-marked-down shutdown-sessions");
        return Stream.of(
                        dice.oneOf("", "option redispatch", "option redispatch 1"),
                        dice.oneOf("", "", "retries 0", "retries 2"),
                        http ? retries : "",
                        dice.oneOf("", "", "timeout check 2s"),
                        dice.percent(affinity.kind == Affinity.Kind.HASH ? 50 : 5) ? "hash-type consistent" : "",
                        dice.percent(20) ? "default-server " + defaults : "",
                        balance.equals("leastconn") && number % 3 == 0 ? "default-server slowstart 10s" : "",
                        !weights.hasSrvRecords() && dice.percent(50) ? "load-server-state-from-file global" : "")
                .filter(line -> !line.isEmpty())
                .toList();
    }

    private List<DrawnServer> servers(int count, Role... rolesOfLast) {
        List<Integer> weights = dice.percent(50)
                ? List.of(-1)
                : dice.oneOf(
                        List.of(100), List.of(10), List.of(256), List.of(3, 2, 1), List.of(95, 5), List.of(50, 50, 0));
        Role last = count > 1 && dice.percent(28) ? dice.oneOf(rolesOfLast) : Role.ACTIVE;
        return IntStream.range(0, count)
                .mapToObj(i -> new DrawnServer(weights.get(i % weights.size()), i == count - 1 ? last : Role.ACTIVE))
                .toList();
    }
}
