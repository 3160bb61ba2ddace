package org.bolabaden.outrider.oracle;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;
import org.bolabaden.outrider.endtoend.rig.AuthServer;
import org.bolabaden.outrider.endtoend.rig.Fleet;

/**
 * Draws the middlewares of a router or a service: shapes that public Compose files have, and any of Traefik's
 * reference.
 */
final class Middlewares {
    private static final List<String> COMMON = List.of(
            "{basicAuth: {users: ['" + AuthServer.BASIC_USER + "']}}",
            "{forwardAuth: {address: '" + AuthServer.STRICT + "', authResponseHeaders: [Remote-User]}}",
            "{forwardAuth: {address: '" + AuthServer.SPARES_LAN + "'}}",
            "{forwardAuth: {address: '" + AuthServer.SPARES_LAN + "', trustForwardHeader: true}}",
            "{ipAllowList: {sourceRange: [10.0.0.0/8, 192.168.0.0/16]}}",
            "{ipAllowList: {sourceRange: [10.99.0.48/28]}}",
            "{ipAllowList: {sourceRange: [10.0.0.0/8, 203.0.113.50], ipStrategy: {depth: 1}}}",
            "{ipAllowList: {sourceRange: [10.0.0.0/8, 203.0.113.50], ipStrategy: {depth: 2}}}",
            "{ipAllowList: {sourceRange: [10.0.0.0/8, 203.0.113.50], ipStrategy: {excludedIPs: [198.51.100.200]}}}",
            "{ipAllowList: {sourceRange: [203.0.113.50, 10.99.0.50], ipStrategy: {excludedIPs: [" + Fleet.NODE_ADDRESSES
                    + "]}}}",
            "{stripPrefix: {prefixes: [/api]}}",
            "{addPrefix: {prefix: /app}}",
            "{redirectScheme: {scheme: https}}",
            "{redirectRegex: {regex: '^https://([^/]+)/admin(.*)', replacement: 'https://${1}/login${2}'}}",
            "{headers: {customRequestHeaders: {X-Forwarded-Proto: https}}}",
            "{compress: {}}");

    private final Dice dice;
    private final Installation installation;
    private final ReferenceMiddlewares reference;

    Middlewares(Dice dice, Installation installation) {
        this.dice = dice;
        this.installation = installation;
        reference = new ReferenceMiddlewares(dice, installation.line());
    }

    /** Gives the router or service one or two middlewares; their definitions go into the container's labels. */
    void addTo(ObjectNode user, String name, ObjectNode container) {
        for (int count = dice.chance(30) ? 2 : 1; count > 0; count--) {
            user.withArrayProperty("middlewares").add(next(name + "-m" + count, container));
        }
    }

    private String next(String name, ObjectNode container) {
        if (dice.chance(25)) {
            return dice.pick(SharedFile.MIDDLEWARES) + "@file";
        }
        JsonNode definition = definition(name, container);
        container.withObjectProperty("middlewares").set(name, definition);
        return name;
    }

    private JsonNode definition(String name, ObjectNode container) {
        if (dice.chance(10)) {
            ObjectNode chain = Yaml.object();
            addTo(chain.putObject("chain"), name, container);
            return chain;
        }
        if (installation.has(Trait.PLUGIN) && dice.chance(12)) {
            return Yaml.read(BanPlugin.MIDDLEWARE);
        }
        return dice.chance(40) ? reference.next() : Yaml.read(dice.pick(COMMON));
    }
}
