package org.bolabaden.outrider.core.haproxy.socket;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * HAProxy's processes, as its master lists them in {@code show proc}.
 *
 * @param master the master's process id
 * @param failed how many reloads have failed since the last successful one
 * @param workers the current workers' process ids; HAProxy 3.2 lists none after a failed reload, though the old worker
 *     serves on
 * @param oldWorkers the workers that only finish their sessions, or serve on after a failed reload; the youngest first
 */
public record HaproxyProcessList(long master, int failed, List<Long> workers, List<Long> oldWorkers) {
    private static final Pattern ROW =
            Pattern.compile("([0-9]{1,10})\\s+([a-z]+)\\s+([0-9]{1,9})(?:\\s+\\[failed: ([0-9]{1,9})])?\\s.*");

    public HaproxyProcessList {
        workers = List.copyOf(workers);
        oldWorkers = List.copyOf(oldWorkers);
    }

    /** The process ids of all workers. */
    public Set<Long> pids() {
        return Stream.concat(workers.stream(), oldWorkers.stream()).collect(Collectors.toSet());
    }

    static HaproxyProcessList parse(String response) throws UnreadableReplyException {
        List<Long> workers = new ArrayList<>();
        List<Long> old = new ArrayList<>();
        Map<Long, Integer> reloads = new HashMap<>();
        long master = 0;
        int failed = 0;
        boolean inOld = false;
        for (String line : response.lines().toList()) {
            Matcher row = ROW.matcher(line + " ");
            if (line.startsWith("# ")) {
                inOld = line.startsWith("# old");
            } else if (row.matches() && row.group(2).equals("master")) {
                master = Long.parseLong(row.group(1));
                failed = row.group(4) == null ? 0 : Integer.parseInt(row.group(4));
            } else if (row.matches() && row.group(2).equals("worker")) {
                long pid = Long.parseLong(row.group(1));
                (inOld ? old : workers).add(pid);
                reloads.put(pid, Integer.parseInt(row.group(3)));
            }
        }
        if (master == 0) {
            throw new UnreadableReplyException("'show proc' with a master", response);
        }
        old.sort(Comparator.comparingInt(pid -> reloads.getOrDefault(pid, 0)));
        return new HaproxyProcessList(master, failed, workers, old);
    }
}
