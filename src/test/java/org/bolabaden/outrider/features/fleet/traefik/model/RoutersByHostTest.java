package org.bolabaden.outrider.features.fleet.traefik.model;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Random;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class RoutersByHostTest {
    private static final List<String> HOSTS =
            List.of("a.example.org", "b.example.org", "c.b.example.org", "other.test");
    private static final List<String> MATCHERS = List.of(
            "Host(`a.example.org`)",
            "Host(`B.example.org.`)",
            "Host(`c.b.example.org`)",
            "Host(`*.example.org`)",
            "HostRegexp(`^.+[.]b[.]example[.]org$`)",
            "PathPrefix(`/api`)",
            "!Host(`a.example.org`)",
            "Broken(");

    private static RoutersByHost of(List<String> rules) {
        String routers = IntStream.range(0, rules.size())
                .mapToObj(number -> "r%d: {rule: '%s'}".formatted(number, rules.get(number)))
                .collect(Collectors.joining(", ", "http: {routers: {", "}}"));
        return new RoutersByHost(List.copyOf(
                FileConfigParser.read("routers.yaml", routers).http().routers().values()));
    }

    private static String drawnRule(Random random) {
        String matcher = MATCHERS.get(random.nextInt(MATCHERS.size()));
        return random.nextBoolean() ? matcher : matcher + (random.nextBoolean() ? " && " : " || ") + drawnRule(random);
    }

    @Test
    void itFindsWhatAWalkThroughAllRoutersFinds() {
        for (int seed = 0; seed < 200; seed++) {
            Random random = new Random(seed);
            RoutersByHost routers =
                    of(IntStream.range(0, 8).mapToObj(_ -> drawnRule(random)).toList());
            for (String host : HOSTS) {
                Predicate<Router> concerned = router -> router.rule()
                        .map(rule -> rule.mayTake(host)
                                || rule.matchers()
                                        .anyMatch(matcher -> matcher.name().equals("host") && matcher.mayTake(host)))
                        .orElse(true);

                assertThat(routers.concerning(host).filter(concerned))
                        .as("seed %d, %s", seed, host)
                        .containsExactlyElementsOf(
                                routers.all().stream().filter(concerned).toList());
            }
        }
    }

    @Test
    void itLeavesOutTheRoutersOfOtherHosts() {
        RoutersByHost routers = of(List.of("PathPrefix(`/`)", "Host(`b.example.org`)", "Host(`a.example.org`)"));

        assertThat(routers.concerning("a.example.org").map(Router::name)).containsExactly("r0@file", "r2@file");
    }
}
