package org.bolabaden.outrider.importing;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Finds the services in a haproxy.cfg: one for each way from a frontend to a backend. Pure.
 *
 * @param sections all that it has
 */
record HaproxyFile(String file, List<ProxySection> sections) {
    List<Finding> read() {
        Map<String, ProxySection> backends = new LinkedHashMap<>();
        sections.stream()
                .filter(section -> section.kind().matches("backend|listen"))
                .forEach(section -> backends.put(section.name(), section));
        Set<String> unused = new LinkedHashSet<>(backends.keySet());
        List<Finding> found = new ArrayList<>();
        for (ProxySection front : sections) {
            if (front.kind().matches("frontend|listen")) {
                List<ProxySection.Line> ways = ways(front);
                if (front.kind().equals("listen") && front.all("server").isEmpty()) {
                    unused.remove(front.name());
                }
                ways.forEach(way -> {
                    unused.remove(way.word(1));
                    found.add(service(front, way, Optional.ofNullable(backends.get(way.word(1)))));
                });
                if (ways.isEmpty()) {
                    found.add(new Finding.LeftOut(from(front.name(), front.number()), "it leads to no backend"));
                }
            }
        }
        unused.forEach(name -> found.add(new Finding.LeftOut(name + " (" + file + ")", "no frontend names it")));
        return found;
    }

    private static List<ProxySection.Line> ways(ProxySection front) {
        List<ProxySection.Line> ways = new ArrayList<>(front.all("use_backend"));
        if (!front.all("default_backend").isEmpty()) {
            ways.add(front.all("default_backend").getLast());
        } else if (front.kind().equals("listen")) {
            ways.add(new ProxySection.Line(front.number(), List.of("default_backend", front.name())));
        }
        return ways;
    }

    private Finding service(ProxySection front, ProxySection.Line way, Optional<ProxySection> back) {
        String from = from(way.word(1), way.number());
        String name = front.isHttp() ? "" : way.word(1);
        try {
            ServiceDraft draft = new ServiceDraft(from, name, new AclReader(front).reach(way.condition()));
            draft.pool = way.word(1);
            new HaproxyKeys(front, draft).say();
            back.filter(other -> !other.equals(front)).ifPresent(other -> new HaproxyKeys(other, draft).say());
            return draft.backends.isEmpty()
                    ? new Finding.LeftOut(
                            from,
                            "it has no server in this file",
                            draft.isGuarded() && !way.condition().isEmpty()
                                    ? Set.copyOf(draft.reach.hosts())
                                    : Set.of())
                    : draft;
        } catch (IllegalArgumentException other) {
            ServiceDraft anywhere = new ServiceDraft(from, name, new AclReader(front).reach(List.of()));
            back.ifPresent(section -> new HaproxyKeys(section, anywhere).say());
            return new Finding.LeftOut(
                    from, "of its condition: " + other.getMessage(), anywhere.isGuarded() ? Set.of("*") : Set.of());
        }
    }

    private String from(String name, int line) {
        return name + " (" + file + ":" + line + ")";
    }
}
