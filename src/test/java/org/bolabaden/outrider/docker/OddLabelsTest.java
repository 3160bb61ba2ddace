package org.bolabaden.outrider.docker;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.stream.Collectors;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import org.bolabaden.outrider.registry.NodeName;
import org.bolabaden.outrider.registry.Registry;
import org.bolabaden.outrider.registry.ServiceName;
import org.junit.jupiter.api.Test;

/** A container with an odd name or label concerns no other container. */
class OddLabelsTest {
    private static final NodeName NODE = new NodeName("node1");

    private static Container container(String name, String label, String value, int published) {
        return new Container(
                name,
                name,
                "app",
                Map.of(label, value),
                List.of(new Container.Port(80, published, "10.8.0.1", false)),
                false,
                Optional.empty());
    }

    private static NodeContainers beside(Container odd) {
        return OutriderLabels.read(List.of(container("good", "outrider.tcp", "6379:80", 9001), odd));
    }

    @Test
    void aContainerThatIsCalledUnderscoreCacheIsListedWithTheRemedy() {
        NodeContainers read = beside(container("_cache", "outrider.tcp", "6380:80", 9002));

        assertThat(read.offers()).extracting(PublishedService::name).containsExactly("good");
        assertThat(read.home()).singleElement().asString().contains("_cache", "begins with a letter or a digit");
    }

    private static String text(Random random, String... parts) {
        return random.ints(1 + random.nextInt(4), 0, parts.length)
                .mapToObj(index -> parts[index])
                .collect(Collectors.joining());
    }

    @Property(tries = 2_000, seed = "1")
    void whateverItsNameAndLabelARegistryIsMadeAndHasTheOthers(@ForAll long seed) {
        Random random = new Random(seed);
        String name = text(random, "_", "-", ".", "a", "7", "ü", " ", "x".repeat(120));
        Container odd = random.nextBoolean()
                ? container(name, "outrider.tcp", text(random, "0", "80", ":80", "99999", ",", "6380"), 9002)
                : container(
                        name, "outrider.http", text(random, "-", ".", "a", ".org", "1", ":80", "x".repeat(70)), 9002);

        Registry registry = new ContainerServices(Registry.EMPTY, NODE, Set.of())
                .with(Map.of(NODE, beside(odd).offers()));

        assertThat(registry.service(new ServiceName("good"))).isPresent();
    }
}
