package org.bolabaden.outrider.cli.checktraefik;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** What one client was answered, phase by phase. */
final class ClientResponses {
    private static final String NO_RESPONSE = "no answer: ";

    private final RepeatingClient client;
    private final Loopback network;
    private final Map<Phase, Map<String, Integer>> answers = new EnumMap<>(Phase.class);

    ClientResponses(RepeatingClient client, Loopback network) {
        this.client = client;
        this.network = network;
    }

    /** Fails unless that many requests are answered as the set-up promises; what is asked here is not counted. */
    void areAsExpected(int requests) {
        Set<String> seen = new TreeSet<>();
        for (int i = 0; i < requests; i++) {
            seen.add(ask());
        }
        assertThat(client.expects(seen))
                .as("%s: %s, expected %s", client.request(), seen, client.responses())
                .isTrue();
    }

    void ask(Phase phase) {
        String response = ask();
        synchronized (this) {
            answers.computeIfAbsent(phase, p -> new TreeMap<>()).merge(response, 1, Integer::sum);
        }
    }

    private String ask() {
        try {
            return client.request().ask(network);
        } catch (IOException failed) {
            return NO_RESPONSE + failed;
        }
    }

    synchronized int requests(Phase phase) {
        return answers.getOrDefault(phase, Map.of()).values().stream()
                .mapToInt(Integer::intValue)
                .sum();
    }

    int requests() {
        return Arrays.stream(Phase.values()).mapToInt(this::requests).sum();
    }

    /** Counts the requests that got no response or a 5xx status. */
    synchronized int failed() {
        return answers.values().stream()
                .flatMap(phase -> phase.entrySet().stream())
                .filter(response -> isFailure(response.getKey()))
                .mapToInt(Map.Entry::getValue)
                .sum();
    }

    /**
     * Counts the responses that never occurred before Outrider's first start. If a backend that served then gets no
     * requests in a phase, its missing share counts instead, where that is larger.
     */
    synchronized int different() {
        Set<String> before = answers.getOrDefault(Phase.BEFORE, Map.of()).keySet();
        return answers.values().stream()
                .mapToInt(phase -> Math.max(others(phase, before), missed(phase, before)))
                .sum();
    }

    private static int others(Map<String, Integer> phase, Set<String> before) {
        return phase.entrySet().stream()
                .filter(response -> !before.contains(response.getKey()) && !isFailure(response.getKey()))
                .mapToInt(Map.Entry::getValue)
                .sum();
    }

    private static int missed(Map<String, Integer> phase, Set<String> before) {
        int answered = phase.entrySet().stream()
                .filter(response -> !isFailure(response.getKey()))
                .mapToInt(Map.Entry::getValue)
                .sum();
        long idle = before.stream().filter(one -> !phase.containsKey(one)).count();
        return (int) Math.ceilDiv(answered * idle, Math.max(1, before.size()));
    }

    private static boolean isFailure(String response) {
        return response.startsWith(NO_RESPONSE) || response.startsWith("5");
    }

    @Override
    public synchronized String toString() {
        return client.request() + ": " + answers;
    }
}
