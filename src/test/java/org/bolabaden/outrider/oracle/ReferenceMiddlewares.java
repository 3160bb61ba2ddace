package org.bolabaden.outrider.oracle;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.BooleanNode;
import com.fasterxml.jackson.databind.node.IntNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import java.util.List;
import java.util.Set;
import org.bolabaden.outrider.endtoend.rig.AuthServer;

/**
 * Draws middlewares from the reference of the running Traefik: any kind, with any of its keys. A key gets a value that
 * makes sense if {@link #VALUES} has one, and else any value of its type, so a key of a new release is tried without a
 * change here.
 */
final class ReferenceMiddlewares {
    /** These need a server or a program that the fleet has not; {@link Middlewares} has a plugin. */
    private static final Set<String> LEFT_OUT = Set.of("plugin", "redis", "usersFile", "tls");

    /** Without these Traefik refuses the middleware, or limits requests by the clock. */
    private static final Set<String> NEEDED = Set.of(
            "address",
            "amount",
            "attempts",
            "average",
            "burst",
            "expression",
            "path",
            "prefix",
            "prefixes",
            "regex",
            "replacement",
            "scheme",
            "service",
            "sourceRange",
            "status",
            "users");

    private static final JsonNode VALUES =
            Yaml.read("""
            address: ['%s', '%s']
            allowedHosts: [[other.example.org]]
            amount: [1000]
            attempts: [2]
            authRequestHeaders: [[Cookie], [Cookie, X-Forwarded-For]]
            authResponseHeaders: [[Remote-User]]
            authResponseHeadersRegex: ['^Remote-']
            authSigninURL: ['https://signin.example.org/']
            average: [100000]
            basicAuth.users: [['%s']]
            burst: [100000]
            customRequestHeaders: [{X-Team: blue}, {X-Forwarded-Proto: https}, {X-Real-Ip: ''}, {Remote-User: ''}]
            defaultEncoding: [gzip]
            depth: [1, 2]
            digestAuth.users: [['ann:traefik:a2688e031edb4be6a3797f3882655c05']]
            encodings: [[gzip]]
            errors.service: [errors@file]
            errors.status: [['401-403']]
            excludedContentTypes: [[image/png]]
            excludedIPs: [[198.51.100.200], [10.99.0.0/24], [10.99.0.11, 10.99.0.12, 10.99.0.13]]
            expression: ['NetworkErrorRatio() > 0.9']
            headerField: [Remote-User]
            hostsProxyHeaders: [[X-Forwarded-Host]]
            includedContentTypes: [[text/html]]
            ipv6Subnet: [64]
            path: [/replaced, /admin]
            port: ['443']
            prefix: [/added, /admin]
            prefixes: [[/api], [/admin, /api]]
            query: ['/{status}.html']
            redirectRegex.regex: ['^https?://([^/]+)/api(.*)']
            redirectRegex.replacement: ['https://${1}/moved${2}']
            rejectStatusCode: [404]
            replacePathRegex.regex: ['^/api/?(.*)']
            replacePathRegex.replacement: ['/v2/$1']
            requestHeaderName: [X-Team]
            responseCode: [503]
            retry.status: [['502']]
            retryExpression: ['IsNetworkError() && Attempts() < 2']
            scheme: [https]
            sourceRange: [[10.0.0.0/8], [10.99.0.48/28], [203.0.113.50], [10.99.0.0/24, 198.51.100.200], [0.0.0.0/0]]
            sslProxyHeaders: [{X-Forwarded-Proto: https}]
            statusRewrites: [{'403': 404}]
            stripPrefixRegex.regex: [['^/a[a-z]+']]
            """, AuthServer.STRICT, AuthServer.SPARES_LAN, AuthServer.BASIC_USER);

    private final Dice dice;
    private final List<ReferenceKey> kinds;

    ReferenceMiddlewares(Dice dice, String line) {
        this.dice = dice;
        // A chain needs names of other middlewares; Middlewares makes those.
        kinds = ReferenceKey.middlewares(line).stream()
                .filter(kind -> !LEFT_OUT.contains(kind.name()) && !kind.name().equals("chain"))
                .toList();
    }

    JsonNode next() {
        return of(dice.pick(kinds));
    }

    JsonNode of(ReferenceKey kind) {
        return Yaml.object().set(kind.name(), section(kind));
    }

    List<ReferenceKey> kinds() {
        return kinds;
    }

    private JsonNode section(ReferenceKey section) {
        List<ReferenceKey> keys = section.keys().stream()
                .filter(key -> !LEFT_OUT.contains(key.name()))
                .toList();
        ObjectNode drawn = Yaml.object();
        // Traefik refuses a whole file for an empty section.
        while (drawn.isEmpty() && !keys.isEmpty()) {
            keys.stream()
                    .filter(key -> NEEDED.contains(key.name()) || dice.chance(keys.size() > 10 ? 12 : 30))
                    .forEach(key -> drawn.set(key.name(), value(section, key)));
        }
        return drawn;
    }

    private JsonNode value(ReferenceKey section, ReferenceKey key) {
        String qualified = section.name() + "." + key.name();
        JsonNode known = VALUES.path(VALUES.has(qualified) ? qualified : key.name());
        if (!known.isEmpty()) {
            return known.get(dice.between(0, known.size() - 1)).deepCopy();
        }
        return switch (key.type()) {
            case FLAG -> BooleanNode.valueOf(dice.chance(70));
            case NUMBER -> IntNode.valueOf(100_000);
            case TEXT -> TextNode.valueOf("word");
            case LIST -> Yaml.read("[word]");
            case MAP -> Yaml.read("{X-Word: word}");
            case SECTION -> section(key);
        };
    }
}
