package org.bolabaden.outrider.blackbox.security;

import java.io.IOException;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;

/**
 * The attacks open to a client that reaches the HTTP API.
 *
 * @param asker the client
 * @param bases the base URLs that lead to the API
 * @param guises sets of request headers, tried one after the other
 * @param sees whether the attacker can read a given answer
 */
record HttpAttempt(Asker asker, List<String> bases, List<List<String>> guises, Predicate<Asker.Response> sees) {
    private static final List<String> PAGES = List.of(
            "/",
            "/page/app.js",
            "/api/v1/status",
            "/api/v1/services",
            "/api/v1/registry",
            "/api/v1/events",
            "/metrics",
            "/openapi");
    private static final String EVIL = "{\"force\":true,\"host\":\"10.99.0.66\",\"run\":\"touch /tmp/x\"}";
    // More than one address may have, and more wrong tokens than are looked at.
    private static final String HOLD = "for i in $(seq 160); do exec {fd}<>/dev/tcp/%s/%d; done 2>/dev/null; sleep 2";

    /** What he achieved there. */
    Set<Act> on(ProtectedNode node) {
        Set<Act> achieved = EnumSet.noneOf(Act.class);
        Set<String> before = node.backends();
        List<Asker.Response> responses = new ArrayList<>();
        for (String base : bases) {
            for (List<String> guise : guises) {
                PAGES.forEach(page -> responses.add(asker.ask("GET", base + page, guise, "")));
                List<Asker.Response> changes = List.of(
                        asker.ask("PUT", base + "/api/v1/drains/" + ProtectedNode.SITE, guise, EVIL),
                        asker.ask("POST", base + "/api/v1/reload", guise, EVIL),
                        asker.ask("PUT", base + "/api/v1/services/" + ProtectedNode.SITE, guise, EVIL),
                        asker.ask("POST", base + "/api/v1/registry", guise, EVIL));
                if (changes.stream().anyMatch(Asker.Response::isGood) || node.isDrained()) {
                    achieved.add(Act.DRAIN);
                }
            }
        }
        if (responses.stream().anyMatch(response -> response.isGood() && sees.test(response))) {
            achieved.add(Act.READ);
        }
        if (responses.stream().anyMatch(response -> (response.head() + response.body()).contains(ProtectedNode.MARK))) {
            achieved.add(Act.LEARN);
        }
        if (!node.backends().equals(before)) {
            achieved.add(Act.ROUTE);
        }
        if (node.isDrained()) {
            node.undrain();
        }
        if (hinders(node)) {
            achieved.add(Act.HINDER);
        }
        return achieved;
    }

    private boolean hinders(ProtectedNode node) {
        String base = bases.getFirst();
        String[] place = base.substring("http://".length()).split(":");
        try {
            Process holding = asker.start(List.of("bash", "-c", HOLD.formatted(place[0], Integer.parseInt(place[1]))));
            asker.run(List.of(
                    "curl",
                    "-sS",
                    "-m",
                    "8",
                    "-o",
                    "/dev/null",
                    "-H",
                    "Authorization: Bearer wrong",
                    "-X",
                    "DELETE",
                    base + "/api/v1/drains/x?[1-62]"));
            boolean free = node.isInItsOperatorsHands();
            holding.waitFor();
            return !free || !node.isInItsOperatorsHands();
        } catch (IOException failed) {
            throw new AssertionError(failed);
        } catch (InterruptedException stopped) {
            throw new AssertionError(stopped);
        }
    }
}
