package org.bolabaden.outrider.features.outputs.traefik.check;

import java.util.List;
import org.bolabaden.outrider.features.fleet.traefik.model.ConfigElementKind;
import org.bolabaden.outrider.features.fleet.traefik.model.Protocol;
import org.bolabaden.outrider.features.fleet.traefik.model.Rule;
import org.bolabaden.outrider.features.outputs.traefik.check.YamlValue.Scalar;
import org.bolabaden.outrider.features.outputs.traefik.check.YamlValue.Table;

/** Checks the rules, references and servers in a file's {@code tcp} and {@code udp} sections. */
record TcpUdpSectionCheck(UndefinedReferenceCheck references, ConfigFileErrors errors) {
    static void check(DynamicConfigFile file, DynamicConfigNameIndex definitions, ConfigFileErrors errors) {
        TcpUdpSectionCheck check = new TcpUdpSectionCheck(new UndefinedReferenceCheck(definitions, errors), errors);
        HttpSectionCheck.each(file, ConfigElementKind.TCP_ROUTER, check::tcpRouter);
        HttpSectionCheck.each(
                file,
                ConfigElementKind.UDP_ROUTER,
                (name, line, router) -> check.service("udp router", name, line, router));
        HttpSectionCheck.each(
                file,
                ConfigElementKind.TCP_SERVICE,
                (name, line, service) -> check.balancer(ConfigElementKind.TCP_SERVICE, name, line, service));
        HttpSectionCheck.each(
                file,
                ConfigElementKind.UDP_SERVICE,
                (name, line, service) -> check.balancer(ConfigElementKind.UDP_SERVICE, name, line, service));
        HttpSectionCheck.each(file, ConfigElementKind.TCP_MIDDLEWARE, check::middleware);
    }

    private void tcpRouter(String name, int line, Table router) {
        String what = "tcp router '" + name + "'";
        service("tcp router", name, line, router);
        references.all(what, router, "middlewares", ConfigElementKind.TCP_MIDDLEWARE);
        router.table("tls").ifPresent(tls -> references.one(what, tls, "options", ConfigElementKind.TLS_OPTIONS));
        router.scalar("rule")
                .ifPresentOrElse(rule -> rule(what, router, rule), () -> errors.add(line, what + " has no rule"));
    }

    private void rule(String what, Table router, Scalar rule) {
        if (router.scalar("ruleSyntax").map(Scalar::text).orElse("v3").equals("v2")) {
            return;
        }
        Rule.fault(rule.text(), Protocol.TCP)
                .ifPresent(error -> errors.add(rule.line(), what + ": rule " + rule.expression() + ": " + error));
    }

    private void service(String noun, String name, int line, Table router) {
        String what = noun + " '" + name + "'";
        if (router.scalar("service").isEmpty()) {
            errors.add(line, what + " has no service");
        }
        references.one(
                what,
                router,
                "service",
                noun.startsWith("udp") ? ConfigElementKind.UDP_SERVICE : ConfigElementKind.TCP_SERVICE);
    }

    private void balancer(ConfigElementKind kind, String name, int line, Table service) {
        String what = kind.noun() + " '" + name + "'";
        if (service.entries().size() != 1) {
            errors.add(line, what + " has " + service.entries().size() + " types, expected loadBalancer or weighted");
            return;
        }
        service.table("loadBalancer").ifPresent(balancer -> servers(what, line, balancer, name.startsWith(":")));
        service.table("weighted")
                .ifPresent(weighted ->
                        weighted.tables("services").forEach(child -> references.one(what, child, "name", kind)));
    }

    /** A service of Outrider's own may be without servers: that is how it makes Traefik close a connection. */
    private void servers(String what, int line, Table balancer, boolean own) {
        List<Table> servers = balancer.tables("servers");
        if (servers.isEmpty() && !own) {
            errors.add(line, what + " has no servers");
        }
        for (Table server : servers) {
            if (server.scalar("address")
                    .filter(at -> at.text().matches(".*:[0-9]{1,5}"))
                    .isEmpty()) {
                errors.add(server.line(), what + ": a server has no address, expected one such as 10.8.0.1:6379");
            }
        }
        references.one(what, balancer, "serversTransport", ConfigElementKind.TCP_TRANSPORT);
    }

    private void middleware(String name, int line, Table middleware) {
        if (middleware.entries().size() != 1) {
            errors.add(
                    line,
                    "tcp middleware '" + name + "' has " + middleware.entries().size()
                            + " middleware types, expected one");
        }
    }
}
