package org.bolabaden.outrider.core.haproxy.socket;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Gatherers;
import java.util.stream.Stream;

/** The HAProxy worker that takes new sessions. Its counts include the sessions that are still connecting. */
public record CurrentWorkerSessions(RuntimeSocket socket) {

    // The details of a session whose client's side has no subscription for reading, the same in HAProxy 2.6 to 3.4.
    private static final Pattern UNHEARD = Pattern.compile("(?m)^(0x\\w+): .*\\n(?:  .*\\n){0,40}?  scf=.* sub=[02]");

    /**
     * The sessions that were found and shut.
     *
     * @param pid the worker that answered
     * @param sessions how many sessions each server had; HAProxy has been told to end them
     */
    public record Found(long pid, Map<ServerRef, Integer> sessions) {}

    /**
     * Shuts all sessions to the stale servers of these backends.
     *
     * @param stale tells whether a server must have no sessions
     * @throws IOException if HAProxy does not answer
     */
    public Found cut(Set<String> backends, Predicate<ServerRef> stale) throws IOException {
        List<String> requests = new ArrayList<>(List.of("show info"));
        backends.forEach(backend -> requests.add(ProxyStats.servers(backend)));
        List<String> responses = socket.ask(requests.toArray(String[]::new));
        Map<ServerRef, Integer> found = new HashMap<>();
        for (String response : responses.subList(1, responses.size())) {
            found.putAll(count(response));
        }
        found.putAll(hidden(backends, found.keySet()));
        found.entrySet().removeIf(entry -> entry.getValue() == 0 || !stale.test(entry.getKey()));
        if (!found.isEmpty()) {
            List<RuntimeApiCommand> cuts = new ArrayList<>();
            found.keySet().forEach(server -> cuts.add(new RuntimeApiCommand.ShutSessions(server)));
            socket.send(cuts);
            for (Session session : Session.parseHungUp(socket.request("show sess"))) {
                found.computeIfPresent(session.server(), (_, count) -> count > 1 ? count - 1 : null);
            }
        }
        return new Found(WorkerInfo.parse(responses.getFirst()).pid(), found);
    }

    /**
     * Counts the sessions of backends that share a frontend's name. Asked by name, HAProxy reports only the frontend.
     */
    private Map<ServerRef, Integer> hidden(Set<String> backends, Set<ServerRef> seen) throws IOException {
        Set<String> missing = new HashSet<>(backends);
        seen.forEach(server -> missing.remove(server.backend()));
        if (missing.isEmpty()) {
            return Map.of();
        }
        Map<ServerRef, Integer> all =
                new HashMap<>(count(socket.ask(ProxyStats.ALL_SERVERS).getFirst()));
        all.keySet().removeIf(server -> !missing.contains(server.backend()));
        return Collections.unmodifiableMap(all);
    }

    /** The open sessions of each server; none where HAProxy has no such backend. */
    public static Map<ServerRef, Integer> count(String response) throws UnreadableReplyException {
        Map<ServerRef, Integer> sessions = new HashMap<>();
        if (response.startsWith("# ")) {
            for (ProxyStats row : ProxyStats.parse(response)) {
                if (!row.whole()) {
                    sessions.put(new ServerRef(row.proxy(), row.server()), (int)
                            Math.min(row.sessions(), Integer.MAX_VALUE));
                }
            }
        }
        return sessions;
    }

    /**
     * Shuts the sessions that wait for a primary and whose clients HAProxy no longer reads, as behind a full buffer. It
     * would not see that such a client has given up, and would deliver its writes.
     */
    public void cutUnheard(String backend) throws IOException {
        Stream<String> waiting = Session.parseConnecting(socket.request("show sess")).stream()
                .filter(session -> session.server().backend().equals(backend))
                .map(session -> "show sess " + session.id());
        for (List<String> batch :
                waiting.gather(Gatherers.windowFixed(Session.BATCH)).toList()) {
            String cuts = UNHEARD.matcher(socket.request(String.join(";", batch)))
                    .results()
                    .map(session -> "shutdown session " + session.group(1))
                    .collect(Collectors.joining(";"));
            if (!cuts.isEmpty()) {
                socket.request(cuts);
            }
        }
    }
}
