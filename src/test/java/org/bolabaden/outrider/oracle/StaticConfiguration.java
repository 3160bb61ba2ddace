package org.bolabaden.outrider.oracle;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.bolabaden.outrider.endtoend.rig.Fleet;
import org.bolabaden.outrider.endtoend.rig.FleetNode;
import org.bolabaden.outrider.endtoend.rig.NodeTraefik;
import org.bolabaden.outrider.endtoend.rig.Source;

/**
 * The static configuration of one host's Traefik.
 *
 * @param number of the node; the one Traefik is set up like the first node
 */
record StaticConfiguration(Installation installation, int number, FleetNode host) {
    void apply(String moreSettings) {
        host.traefik().line(installation.line());
        if (has(Trait.INSTALLER)) {
            addToTheInstallers(moreSettings);
        } else {
            generate(moreSettings);
        }
    }

    private void addToTheInstallers(String moreSettings) {
        if (has(Trait.FURTHER_ENTRY_POINTS)) {
            host.installed().traefikYml().add("entryPoints: {%s}".formatted(String.join(", ", furtherEntryPoints())));
        }
        if (!moreSettings.isEmpty()) {
            host.installed().traefikYml().add(moreSettings);
        }
    }

    private void generate(String moreSettings) {
        if (has(Trait.PLUGIN)) {
            BanPlugin.installOn(host);
        }
        host.traefik().entryPoints(entryPoints().toArray(String[]::new)).settings(settings() + moreSettings);
    }

    private List<String> entryPoints() {
        boolean twoAt443 = has(Trait.INTERNAL_AT_443) && number == 1;
        List<String> all = new ArrayList<>();
        all.add(entryPoint("web", ":80", web()));
        all.add(entryPoint("websecure", (twoAt443 ? host.publicAddress() : "") + ":443", websecure()));
        if (twoAt443 || has(Trait.INTERNAL_PORT)) {
            all.add(entryPoint("internal", host.privateAddress() + (twoAt443 ? ":443" : ":8443"), Yaml.object()));
        }
        all.addAll(furtherEntryPoints());
        return all;
    }

    private List<String> furtherEntryPoints() {
        return has(Trait.FURTHER_ENTRY_POINTS)
                ? OwnContainers.FURTHER_ENTRY_POINTS.entrySet().stream()
                        .map(one -> "%s: {address: '%s'}".formatted(one.getKey(), one.getValue()))
                        .toList()
                : List.of();
    }

    private ObjectNode web() {
        ObjectNode keys = Yaml.object();
        if (has(Trait.REDIRECTION)) {
            keys.set("http", Yaml.read("redirections: {entryPoint: {to: websecure, scheme: https}}"));
        }
        return keys;
    }

    private ObjectNode websecure() {
        ObjectNode keys = Yaml.object();
        if (has(Trait.DEFAULT_ENTRY_POINT)) {
            keys.put("asDefault", true);
        }
        if (installation.givesTlsToRouters()) {
            String tls = has(Trait.TLS_OPTIONS_AT_ENTRY_POINT) ? "{options: modern@file}" : "{}";
            keys.withObjectProperty("http").set("tls", Yaml.read(tls));
        }
        new TreeMap<>(Map.of(
                        Trait.HEADERS_AT_ENTRY_POINT, "secure-headers@file",
                        Trait.LOGIN_AT_ENTRY_POINT, "sso@file",
                        Trait.LIST_AT_ENTRY_POINT, "lan-and-cdn@file"))
                .forEach((trait, middleware) -> {
                    if (has(trait)) {
                        keys.withObjectProperty("http")
                                .withArrayProperty("middlewares")
                                .add(middleware);
                    }
                });
        return keys;
    }

    private String entryPoint(String name, String address, ObjectNode keys) {
        keys.put("address", address);
        if (installation.hop().takesProxyProtocol(number)) {
            keys.setAll((ObjectNode) Yaml.read(NodeTraefik.TRUSTS_PROXY));
        }
        List<String> trusted = trusted();
        if (!trusted.isEmpty()) {
            keys.set("forwardedHeaders", Yaml.read("trustedIPs: %s", trusted));
        }
        return name + ": " + keys;
    }

    private List<String> trusted() {
        return Stream.of(
                        has(Trait.TRUSTS_CDN) ? Source.CDN.address() : "",
                        has(Trait.TRUSTS_NODES) ? Fleet.NODE_ADDRESSES : "",
                        has(Trait.TRUSTS_PRIVATE_NETWORKS) ? "127.0.0.1/32, 10.0.0.0/8, 172.16.0.0/12" : "")
                .filter(addresses -> !addresses.isEmpty())
                .toList();
    }

    private String settings() {
        return "api: {}\n"
                + (has(Trait.OLD_RULE_SYNTAX) ? "core: {defaultRuleSyntax: v2}\n" : "")
                + (has(Trait.PLUGIN) ? BanPlugin.SETTINGS : "");
    }

    private boolean has(Trait trait) {
        return installation.has(trait);
    }
}
