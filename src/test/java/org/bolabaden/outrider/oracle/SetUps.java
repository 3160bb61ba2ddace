package org.bolabaden.outrider.oracle;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.bolabaden.outrider.endtoend.rig.ClientRequest;

/**
 * Draws set-ups for an installation. Most are one container; the others share host names between containers and nodes.
 */
final class SetUps {
    private final Dice dice;
    private final Installation installation;
    private final Routers routers;
    private final Probes probes;

    SetUps(Dice dice, Installation installation) {
        this.dice = dice;
        this.installation = installation;
        routers = new Routers(dice, installation);
        probes = new Probes(dice, installation);
    }

    SetUp next(String id) {
        return Stream.generate(() -> dice.chance(2) ? underANodesName(id) : draw(id))
                .filter(setUp -> !Ties.areIn(setUp, installation))
                .findFirst()
                .orElseThrow();
    }

    private SetUp underANodesName(String id) {
        int node = installation.has(Trait.INTERNAL_AT_443) ? 1 : dice.between(1, 3);
        List<String> hosts = List.of(id + "a" + ComparedFleet.domainOf(node));
        ObjectNode containers = Yaml.object();
        ObjectNode container = containers.putObject(id + "-c1");
        List<ClientRequest> examples = routers.add(id + "-r11", Rule.ofHosts(dice, hosts, isOld()), container);
        container.putArray("nodes").add(node);
        return new SetUp(id, containers, around(examples, hosts));
    }

    private List<Probe> around(List<ClientRequest> examples, List<String> hosts) {
        return examples.stream()
                .flatMap(example -> probes.around(example, hosts).stream())
                .distinct()
                .toList();
    }

    private SetUp draw(String id) {
        List<String> hosts = Stream.of("a", "b", "c")
                .limit(dice.pick(List.of(1, 1, 2, 2, 3)))
                .map(letter -> id + letter + ".example.org")
                .toList();
        ObjectNode containers = Yaml.object();
        List<ClientRequest> examples = new ArrayList<>();
        Set<String> bareRules = new HashSet<>();
        for (int count = dice.pick(List.of(1, 1, 1, 2, 2, 3)); count > 0; count--) {
            ObjectNode container = containers.putObject(id + "-c" + count);
            for (int more = dice.chance(30) ? 2 : 1; more > 0; more--) {
                examples.addAll(routers.add(id + "-r" + count + more, rule(hosts, bareRules), container));
            }
            container.set("nodes", Yaml.MAPPER.valueToTree(nodes(container)));
        }
        if (dice.chance(8)) {
            Rule pattern = Rule.ofPattern(id, dice.pick(hosts), isOld());
            ObjectNode everywhere = containers.putObject(id + "-all");
            examples.addAll(routers.add(id + "-r00", dice.chance(50) ? pattern.narrowed(dice) : pattern, everywhere));
        }
        new Ranks(dice, installation).change(id, hosts, containers);
        return new SetUp(id, containers, around(examples, hosts));
    }

    /** The first router of a host mostly takes all of it, and the next ones a part. */
    private Rule rule(List<String> hosts, Set<String> named) {
        Rule rule = Rule.ofHosts(dice, hosts, isOld());
        if (!dice.chance(named.add(rule.example().host()) ? 20 : 92)) {
            return rule;
        }
        return dice.chance(15) ? rule.narrowed(dice).narrowed(dice) : rule.narrowed(dice);
    }

    private boolean isOld() {
        return dice.chance(installation.has(Trait.OLD_RULE_SYNTAX) ? 85 : 6);
    }

    private List<Integer> nodes(ObjectNode container) {
        if (installation.has(Trait.INTERNAL_AT_443) && container.toString().contains("\"internal\"")) {
            return List.of(1);
        }
        int node = dice.between(1, 3);
        return dice.chance(20) ? List.of(node, node % 3 + 1) : List.of(node);
    }
}
