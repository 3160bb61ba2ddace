package org.bolabaden.outrider.importing;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.bolabaden.outrider.registry.yaml.DurationText;
import org.bolabaden.outrider.traefik.model.FileAdapter;
import org.bolabaden.outrider.traefik.model.KeyTree;
import org.bolabaden.outrider.traefik.model.Protocol;
import org.bolabaden.outrider.traefik.model.TraefikConfig;

/**
 * Finds the services in Traefik's dynamic files. Pure.
 *
 * @param all what the files define together
 * @param config the same, read
 */
record TraefikFiles(KeyTree all, TraefikConfig config) {
    TraefikFiles(KeyTree all) {
        this(all, FileAdapter.of(all, FileAdapter.PROVIDER));
    }

    private static final int MOST_PARTS = 100;

    /** Those of the routers in one of them; with TLS first, since that is where the login is. */
    List<Finding> read(String file, KeyTree own) {
        List<Finding> found = new ArrayList<>();
        for (String section : List.of("http", "tcp")) {
            KeyTree routers = own.at(section, "routers");
            routers.keys().stream()
                    .sorted(Comparator.comparing(
                            name -> !routers.at(name, "tls").exists()))
                    .forEach(name -> found.add(router(name + " (" + file + ")", section, name, routers.at(name))));
        }
        own.beyond("http tcp")
                .forEach(section ->
                        found.add(new Finding.LeftOut(section + " (" + file + ")", "keep it in a file of Traefik's")));
        return found;
    }

    private Finding router(String from, String section, String name, KeyTree router) {
        boolean tcp = section.equals("tcp");
        String rule = router.at("rule").text();
        List<String> middlewares = router.at("middlewares").texts();
        ServiceDraft draft;
        try {
            draft = new ServiceDraft(from, tcp ? name : "", RuleHosts.of(rule));
            draft.pool = router.at("service").text();
        } catch (IllegalArgumentException other) {
            return new Finding.LeftOut(
                    from,
                    "of its rule: "
                            + (rule.contains("${")
                                    ? "it has a variable, expected the value in its place"
                                    : other.getMessage()),
                    middlewares.isEmpty() || tcp ? Set.of() : guardedHosts(rule));
        }
        MiddlewareKeys words = new MiddlewareKeys(
                config.of(tcp ? Protocol.TCP : Protocol.HTTP).middlewares(), FileAdapter.PROVIDER, draft);
        if (isForPlainHttp(router)
                && middlewares.size() == 1
                && words.named(middlewares.getFirst()).type().equals("redirectscheme")) {
            return new Finding.LeftOut(from, "it sends plain HTTP to HTTPS, which is done for each service");
        }
        for (String unsaid : words.say(middlewares)) {
            if (tcp) {
                draft.close("the middleware " + unsaid);
            } else {
                draft.list("middlewares", List.of(unsaid.contains("@") ? unsaid : unsaid + "@file"));
                draft.notes.add("keep " + unsaid + " where it is defined: it holds on Traefik alone");
            }
        }
        if (tcp) {
            entrance(router, draft);
        } else {
            https(router, draft);
        }
        router.beyond("rule ruleSyntax service middlewares tls entryPoints parentRefs")
                .forEach(draft::lacks);
        service(section, router.at("service").text(), draft, new HashSet<>());
        return draft.backends.isEmpty() ? new Finding.LeftOut(from, "it leads to no server in these files") : draft;
    }

    /** Where the middlewares of a router with that rule hold: without a word about hosts, at all of them. */
    static Set<String> guardedHosts(String rule) {
        return rule.matches("(?is).*(host\\w{0,9} ?\\(|\\$\\{).*") ? RuleHosts.named(rule) : Set.of("*");
    }

    /** Such a router may have tls all the same, to order a certificate. */
    private static boolean isForPlainHttp(KeyTree router) {
        return !router.at("tls").exists()
                || String.join(",", router.at("entryPoints").texts()).matches("(?i)http|web");
    }

    /** Of a router in a file or in labels. */
    static void https(KeyTree router, ServiceDraft draft) {
        KeyTree tls = router.at("tls");
        if (tls.at("certResolver").exists() && !tls.at("certResolver").text().isEmpty()) {
            draft.mapping("https").put("resolver", tls.at("certResolver").text());
        }
        if (!tls.at("options").text().matches("|default")) {
            draft.mapping("https").put("options", tls.at("options").text());
        }
        tls.beyond("certResolver options").forEach(key -> draft.lacks("tls." + key));
        List<String> entryPoints = router.at("entryPoints").texts();
        List<String> others = entryPoints.stream()
                .filter(name -> !name.matches("(?i)https?|web(-?secured?)?"))
                .toList();
        if (!others.isEmpty() && others.equals(entryPoints)) {
            draft.close("it listens at " + String.join(", ", entryPoints) + " alone");
        } else {
            others.forEach(name -> draft.lacks("the entry point " + name));
        }
        if (router.at("parentRefs").exists()) {
            draft.close("what its parent routers ask for");
        }
    }

    private static void entrance(KeyTree router, ServiceDraft draft) {
        draft.notes.add("set port to that of the entry point "
                + String.join(", ", router.at("entryPoints").texts()) + ", which Traefik has to give up");
        if (router.at("tls").exists() && !router.at("tls", "passthrough").exists()) {
            draft.keys.put("certificate", "secrets/" + draft.name + ".pem");
            draft.notes.add("put its certificate and key into that file");
        }
        if (router.at("tls", "options").exists()) {
            draft.close("its TLS options");
        }
    }

    private void service(String section, String name, ServiceDraft draft, Set<String> seen) {
        if (seen.size() > MOST_PARTS || !seen.add(name)) {
            return;
        }
        KeyTree service = all.at(section, "services", name.replaceFirst("@file$", ""));
        balancer(service.at("loadBalancer"), draft);
        for (String kind : service.beyond("loadBalancer")) {
            draft.lacks(kind + "; its servers are one pool, and those on a node serve it first");
            Stream.concat(
                            service.at(kind, "services").items().stream().map(part -> part.at("name")),
                            Stream.of(service.at(kind, "service"), service.at(kind, "fallback")))
                    .filter(KeyTree::exists)
                    .forEach(part -> service(section, part.text(), draft, seen));
        }
    }

    private void balancer(KeyTree balancer, ServiceDraft draft) {
        List<KeyTree> servers = balancer.at("servers").items();
        boolean weighted =
                servers.stream().anyMatch(server -> server.at("weight").exists());
        boolean ownHost = balancer.at("passHostHeader").text().equalsIgnoreCase("false");
        for (KeyTree server : servers) {
            String place = draft.isTcp()
                    ? server.at("address").text()
                    : place(server.at("url").text(), ownHost, draft);
            if (weighted) {
                draft.backend(place, server.at("weight").node().asInt(1));
            } else {
                draft.backend(place);
            }
        }
        if (balancer.at("sticky").exists()) {
            draft.keys.put("sticky", true);
        }
        if (balancer.at("proxyProtocol").exists()) {
            draft.keys.put(
                    "send_proxy",
                    "v" + balancer.at("proxyProtocol", "version").node().asInt(2));
        }
        KeyTree check = balancer.at("healthCheck");
        Stream.of("path", "method", "interval", "timeout", "port")
                .filter(key -> check.at(key).exists())
                .forEach(key -> draft.mapping("check").put(key, check.at(key).text()));
        check.beyond("path method interval timeout port").forEach(key -> draft.lacks("healthCheck." + key));
        if (balancer.at("serversTransport").exists()) {
            transport(balancer.at("serversTransport").text(), draft);
        }
        balancer.beyond("servers passHostHeader sticky proxyProtocol healthCheck serversTransport")
                .forEach(draft::lacks);
    }

    /** A backend by URL is asked by its own name, one by host and port by the visitor's. */
    private static String place(String url, boolean ownHost, ServiceDraft draft) {
        String scheme = url.replaceFirst(":.*", "");
        String authority = url.replaceFirst("^\\w+://([^/]*@)?([^/]*).*", "$2");
        if (ownHost) {
            return scheme + "://" + authority;
        }
        if (!scheme.equals("http")) {
            draft.keys.put("protocol", scheme);
        }
        return authority.matches(".*:[0-9]+") ? authority : authority + (scheme.equals("https") ? ":443" : ":80");
    }

    private void transport(String name, ServiceDraft draft) {
        KeyTree transport =
                all.at(draft.isTcp() ? "tcp" : "http", "serversTransports", name.replaceFirst("@file$", ""));
        if (!transport.exists()) {
            draft.lacks("the serversTransport " + name);
        }
        if (transport.at("insecureSkipVerify").exists()) {
            draft.mapping("tls").put("verify", false);
        } else {
            transport.at("rootCAs").texts().stream()
                    .findFirst()
                    .ifPresent(file -> draft.mapping("tls").put("ca", file));
        }
        if (transport.at("serverName").exists()) {
            draft.mapping("tls").put("server_name", transport.at("serverName").text());
        }
        KeyTree timeouts = transport.at("forwardingTimeouts");
        DurationText.parse(timeouts.at("responseHeaderTimeout").text())
                .filter(Duration::isPositive)
                .ifPresent(time -> draft.keys.put("timeout", DurationText.of(time)));
        timeouts.beyond("responseHeaderTimeout").forEach(draft::lacks);
        transport
                .beyond("insecureSkipVerify rootCAs serverName forwardingTimeouts")
                .forEach(draft::lacks);
    }
}
