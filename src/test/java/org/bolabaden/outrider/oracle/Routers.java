package org.bolabaden.outrider.oracle;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;
import org.bolabaden.outrider.endtoend.rig.ClientRequest;

/**
 * Draws a router around a rule, with what belongs to it: entry points, TLS, priority, middlewares, service and child
 * routers.
 */
final class Routers {
    private static final List<Integer> PRIORITIES = List.of(3, 10, 11, 20, 50, 99, 100, 101, 1000, 10_000);

    private final Dice dice;
    private final Installation installation;
    private final Middlewares middlewares;
    private final Services services;

    Routers(Dice dice, Installation installation) {
        this.dice = dice;
        this.installation = installation;
        middlewares = new Middlewares(dice, installation);
        services = new Services(dice, installation, middlewares);
    }

    /** Adds it to the container's labels, and returns requests that it takes. */
    List<ClientRequest> add(String name, Rule rule, ObjectNode container) {
        ObjectNode router = router(name, rule, container);
        if (dice.chance(25)) {
            router.put("priority", dice.pick(PRIORITIES));
        }
        ClientRequest example = listen(router, rule.example());
        if (installation.isAtLeast("3.6") && dice.chance(8)) {
            return List.of(child(name, "a", example, container), child(name, "b", example, container));
        }
        if (dice.chance(2)) {
            router.put("service", "api@internal");
            return List.of(Rule.at(example, "/api/version"));
        }
        if (dice.chance(4)) {
            onlyRedirect(name, router, container);
            return List.of(example);
        }
        router.put("service", services.next(name, container));
        if (router.path("entryPoints").toString().equals("[\"websecure\"]") && dice.chance(15)) {
            addDoubleForHttp(name, router, container);
            return List.of(example, plain(example));
        }
        return List.of(example);
    }

    private ObjectNode router(String name, Rule rule, ObjectNode container) {
        ObjectNode router =
                container.withObjectProperty("routers").putObject(name).put("rule", rule.text());
        if (rule.old() != installation.has(Trait.OLD_RULE_SYNTAX)) {
            router.put("ruleSyntax", rule.old() ? "v2" : "v3");
        }
        if (dice.chance(55)) {
            middlewares.addTo(router, name, container);
        }
        return router;
    }

    private static void onlyRedirect(String name, ObjectNode router, ObjectNode container) {
        container
                .withObjectProperty("middlewares")
                .set(
                        name + "-moved",
                        Yaml.read("redirectRegex: {regex: '^(https?)://s', replacement: '${1}://new-s'}"));
        router.put("service", "noop@internal").withArrayProperty("middlewares").add(name + "-moved");
    }

    private ClientRequest child(String parent, String letter, ClientRequest example, ObjectNode container) {
        Rule rule = Rule.condition(dice, example, installation.has(Trait.OLD_RULE_SYNTAX));
        String name = parent + letter;
        router(name, rule, container)
                .put("service", services.next(name, container))
                .putArray("parentRefs")
                .add(parent);
        return rule.example();
    }

    private void addDoubleForHttp(String name, ObjectNode router, ObjectNode container) {
        ObjectNode copy = router.deepCopy().without(List.of("tls", "middlewares"));
        copy.putArray("entryPoints").add("web");
        if (dice.chance(75)) {
            container
                    .withObjectProperty("middlewares")
                    .set(name + "-https", Yaml.read("redirectScheme: {scheme: https}"));
            copy.putArray("middlewares").add(name + "-https");
        }
        container.withObjectProperty("routers").set(name + "-http", copy);
    }

    /** Sets entry points and TLS, and returns the example as it arrives there. */
    private ClientRequest listen(ObjectNode router, ClientRequest example) {
        boolean hasInternal = installation.has(Trait.INTERNAL_PORT) || installation.has(Trait.INTERNAL_AT_443);
        if (hasInternal && dice.chance(12)) {
            router.setAll((ObjectNode) Yaml.read("{entryPoints: [internal], tls: {}}"));
            return example;
        }
        String entryPoints =
                dice.pick("websecure", "websecure", "websecure", "websecure", "", "", "web", "web, websecure");
        boolean byDefault = installation.has(Trait.DEFAULT_ENTRY_POINT);
        // One router with TLS at the mail port would silence the mail server, with or without Outrider.
        if (entryPoints.isEmpty() && installation.has(Trait.FURTHER_ENTRY_POINTS) && !byDefault) {
            entryPoints = "web, websecure";
        }
        if (!entryPoints.isEmpty()) {
            router.set("entryPoints", Yaml.read("[%s]", entryPoints));
        }
        if (entryPoints.equals("web")) {
            return plain(example);
        }
        if (dice.chance(installation.givesTlsToRouters() ? 45 : 92)) {
            router.set("tls", Yaml.read(dice.chance(12) ? "{options: modern@file}" : "{}"));
        }
        if (router.has("tls") || installation.givesTlsToRouters()) {
            return example;
        }
        boolean onlyAt443 = entryPoints.equals("websecure") || (entryPoints.isEmpty() && byDefault);
        return plain(example, onlyAt443 ? 443 : 80);
    }

    static ClientRequest plain(ClientRequest visit) {
        return plain(visit, 80);
    }

    private static ClientRequest plain(ClientRequest visit, int port) {
        return new ClientRequest(visit.method(), false, visit.host(), port, visit.path(), visit.headers());
    }
}
