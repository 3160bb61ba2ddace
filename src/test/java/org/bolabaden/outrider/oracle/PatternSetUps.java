package org.bolabaden.outrider.oracle;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.bolabaden.outrider.endtoend.rig.ClientRequest;

/**
 * Draws set-ups with a pattern of hosts below one domain, which services.yaml mostly names. Below it stand hosts with
 * routers of their own, and sometimes a second pattern. {@link Patterns} reads them.
 */
final class PatternSetUps {
    /** So many of a hundred set-ups are of this kind; the property changes that. */
    private static final int PERCENT = Integer.getInteger("outrider.oracle.patterns", 20);

    /**
     * Each takes the set-up's id, the domain, the domain with escaped dots, and the domain with its dots in brackets.
     */
    private static final List<String> SPELLINGS = List.of(
            "HostRegexp(`^.+\\.%3$s$`)",
            "HostRegexp(`^[a-z0-9-]+\\.%3$s$`)",
            "HostRegexp(`[a-z0-9-]+\\.%3$s`)",
            "HostRegexp(`^[^.]+[.]%4$s$`)",
            "HostRegexp(`.+.%2$s`)",
            "HostRegexp(`(?i)^.+\\.%3$s$`)",
            "HostRegexp(`^%1$s-[0-9]+\\.%3$s$`)",
            "HostRegexp(`^(.+\\.)?%3$s$`)",
            "Host(`%2$s`) || HostRegexp(`^.+\\.%3$s$`)");

    private static final List<String> OLD_SPELLINGS = List.of(
            "HostRegexp(`{sub:[a-z0-9-]+}.%2$s`)",
            "HostRegexp(`%1$s-{number:[0-9]+}.%2$s`)", "HostRegexp(`%2$s`, `{sub:.+}.%2$s`)");

    private final Dice dice;
    private final Installation installation;
    private final Routers routers;
    private final Probes probes;
    private final PassthroughSetUps passed;

    PatternSetUps(Dice dice, Installation installation) {
        this.dice = dice;
        this.installation = installation;
        routers = new Routers(dice, installation);
        probes = new Probes(dice, installation);
        passed = new PassthroughSetUps(dice, installation);
    }

    /** That set-up, or now and then one of this kind in its place. */
    SetUp orInsteadOf(SetUp other) {
        return dice.chance(PERCENT)
                ? Stream.generate(() -> new Draft(other.id()).draw())
                        .filter(setUp -> !Ties.areIn(setUp, installation))
                        .findFirst()
                        .orElseThrow()
                : other;
    }

    /**
     * One set-up while it is drawn. Its hosts begin with its id, so the catch-alls of other set-ups leave them alone.
     */
    private final class Draft {
        private final String id;
        private final String domain;
        private final ObjectNode containers = Yaml.object();
        private final ObjectNode listed = Yaml.object();
        private final List<String> hosts = new ArrayList<>();
        private final List<ClientRequest> examples = new ArrayList<>();
        private final List<Probe> further = new ArrayList<>();

        Draft(String id) {
            this.id = id;
            domain = Patterns.domainOf(id);
        }

        SetUp draw() {
            pattern(1, domain, dice.chance(80));
            switch (dice.between(1, 6)) {
                case 1 -> pattern(2, domain, false);
                case 2 -> pattern(2, Patterns.deeperDomainOf(id), dice.chance(40));
                default -> {}
            }
            for (int number = dice.pick(List.of(2, 3, 3, 3, 4)); number > 2; number--) {
                named(number);
            }
            new Ranks(dice, installation).change(id, hosts, containers);
            if (!listed.isEmpty()) {
                containers.set(id + Patterns.LISTED, listed);
            }
            // The apex, a deeper name, and one outside the domain that a bare dot matches.
            Stream.of(domain, id + "-7." + Patterns.deeperDomainOf(id), id + "-" + domain)
                    .forEach(host -> further.add(probes.fromAny(ClientRequest.of("https://" + host + "/"))));
            Stream<Probe> around = examples.stream().flatMap(example -> probes.around(example, hosts).stream());
            return new SetUp(
                    id,
                    containers,
                    Stream.concat(around, further.stream()).distinct().toList());
        }

        private void pattern(int number, String below, boolean withEntry) {
            ObjectNode container = containers.putObject(id + "-c" + number).put(Patterns.BELOW, below);
            Rule rule = rule(below);
            hosts.add(rule.example().host());
            examples.addAll(
                    routers.add(id + "-r" + number + "1", dice.chance(20) ? rule.narrowed(dice) : rule, container));
            if (!container.toString().contains("\"internal\"") || !installation.has(Trait.INTERNAL_AT_443)) {
                place(container, 30);
            } else {
                container.putArray("nodes").add(1);
            }
            if (withEntry) {
                listed.withArrayProperty(Patterns.ENTRIES).add("*." + below);
            }
        }

        private Rule rule(String below) {
            ClientRequest example = ClientRequest.of("https://" + id + "-7." + below + "/");
            if (installation.isAtLeast("3.7") && dice.chance(30)) {
                return new Rule("Host(`*." + below + "`)", false, example);
            }
            boolean old = dice.chance(installation.has(Trait.OLD_RULE_SYNTAX) ? 85 : 12);
            String spelling = dice.pick(old ? OLD_SPELLINGS : SPELLINGS);
            return new Rule(
                    spelling.formatted(id, below, below.replace(".", "\\."), below.replace(".", "[.]")), old, example);
        }

        /** A host that every pattern of the domain takes too. */
        private void named(int number) {
            String host = id + "-" + number + "." + domain;
            ObjectNode container = containers.putObject(id + "-c" + number);
            hosts.add(host);
            if (dice.chance(15)) {
                further.addAll(passed.add(id + "-r" + number, host, container));
            } else {
                namedRouter(id + "-r" + number + "1", host, container);
            }
            place(container, 15);
        }

        private void namedRouter(String name, String host, ObjectNode container) {
            ObjectNode router = container.putObject("routers").putObject(name);
            router.setAll((ObjectNode) Yaml.read("{entryPoints: [websecure], tls: {}, service: %s}", name));
            container.set("services", Yaml.read("%s: {loadBalancer: {servers: [{url: 'container://%1$s'}]}}", name));
            if (dice.chance(45)) {
                router.withArrayProperty("middlewares").add(dice.pick(Patterns.ACCESS_CONTROLS));
            }
            String path = "";
            switch (dice.between(1, 10)) {
                case 1 -> listed.withArrayProperty(Patterns.EXCLUDED).add(host);
                case 2 -> {
                    router.withArrayProperty("middlewares").add(name + Patterns.HERE);
                    container
                            .putObject("middlewares")
                            .set(
                                    name + Patterns.HERE,
                                    Yaml.read("headers: {customRequestHeaders: {X-Outrider-Copies: this-node-only}}"));
                }
                case 3 -> router.withArrayProperty("middlewares").add(Patterns.MISSING);
                case 4, 5, 6 -> path = "/admin";
                default -> {}
            }
            router.put("rule", "Host(`" + host + "`)" + (path.isEmpty() ? "" : " && PathPrefix(`" + path + "`)"));
            if (dice.chance(60)) {
                router.put("priority", priorityOfThePattern() + dice.pick(List.of(-1, 1, 1, 30)));
            }
            examples.add(ClientRequest.of("https://" + host + path + "/"));
            further.add(probes.fromAny(ClientRequest.of("https://" + host + "/")));
        }

        private int priorityOfThePattern() {
            JsonNode router = containers.at("/%s-c1/routers/%1$s-r11".formatted(id));
            return Ties.priority(router);
        }

        private void place(ObjectNode container, int percentWithACopy) {
            int node = dice.between(1, 3);
            List<Integer> nodes = dice.chance(percentWithACopy) ? dice.pick(withCopies(node)) : List.<Integer>of(node);
            container.set("nodes", Yaml.MAPPER.valueToTree(nodes));
        }

        private static List<List<Integer>> withCopies(int node) {
            return List.of(List.of(node, node % 3 + 1), List.of(node, node % 3 + 1), List.of(1, 2, 3));
        }
    }
}
