package org.bolabaden.outrider.endtoend.rig;

import java.util.List;
import java.util.stream.Stream;

/** Errors in a container's labels, for which Traefik makes no router or refuses it. */
public final class LabelUserErrors {
    private static final String ROUTER = "traefik.http.routers.%1$s.";
    private static final String PORT = "loadbalancer.server.port=" + EchoApplication.PORT;

    public static final UserError ENTRY_POINT = UserError.of(
                    "entry-point", "getlago/lago/pull/618", owner -> owner.deploy(ROUTER + "entrypoints=https"))
            .namedBy("entry-point.example.org", "entryPoint \"https\" doesn't exist");

    public static final UserError MISSING_KEY = UserError.of(
                    "missing-key",
                    "traefik/traefik/issues/8013",
                    owner -> owner.deploy("traefik.http.services.%1$s.server.port=" + EchoApplication.PORT))
            .namedBy(
                    "missing-key.example.org", "does not know the label traefik.http.services.missing-key.server.port");

    private LabelUserErrors() {}

    public static List<UserError> all() {
        return Stream.of(ofReferences(), ofRules(), ofDroppedContainers())
                .flatMap(List::stream)
                .toList();
    }

    private static List<UserError> ofReferences() {
        return List.of(
                ENTRY_POINT,
                UserError.of("no-provider", "saltyorg/docs/pull/68", owner -> {
                            owner.node().label("squeeze", "http: {middlewares: {squeeze: {compress: {}}}}");
                            owner.afterwards(() -> owner.node().unlabel("squeeze"));
                            owner.deploy(ROUTER + "middlewares=squeeze");
                        })
                        .namedBy("no-provider.example.org", "middleware \"squeeze@docker\" does not exist"),
                UserError.of("hidden-middleware", "thomseddon/traefik-forward-auth/issues/296", owner -> {
                            owner.run(owner.container("helper", "traefik.http.middlewares.shrink.compress=true"));
                            owner.deploy(ROUTER + "middlewares=shrink");
                        })
                        .namedBy("hidden-middleware.example.org", "middleware \"shrink@docker\" does not exist")
                        .fixedBy(Remedy.described(
                                "Traefik ignores (\\S+), .* must have (traefik.enable)=(true)",
                                (owner, found) -> owner.turnTo(found.group(1))
                                        .relabel(labels -> labels.put(found.group(2), found.group(3))))),
                UserError.of(
                                "service-typo",
                                "traefik/traefik/issues/10118",
                                owner -> owner.deploy(
                                        ROUTER + "service=storefront", "traefik.http.services.storefrnot." + PORT))
                        .namedBy("service-typo.example.org", "service \"storefront@docker\" does not exist"),
                UserError.of(
                                "users-file",
                                "traefik/traefik/issues/5687",
                                owner -> owner.deploy(
                                        ROUTER + "middlewares=staff",
                                        "traefik.http.middlewares.staff.basicauth.usersfile=/etc/traefik/staff.htpasswd"))
                        .namedBy("users-file.example.org", "/etc/traefik/staff.htpasswd: no such file")
                        .fixedBy(Remedy.described(
                                "Mount /etc/traefik/(\\S+) into Traefik's container", (owner, found) -> {
                                    owner.node()
                                            .installed()
                                            .giveTraefik(
                                                    owner.node().write(found.group(1), AuthServer.BASIC_USER + "\n"));
                                    // A new mount takes a new container.
                                    owner.node().traefik().restart();
                                })));
    }

    private static List<UserError> ofRules() {
        return List.of(
                UserError.of(
                                "no-backticks",
                                "frappe/frappe_docker/pull/944",
                                owner -> owner.deploy(ROUTER + "rule=Host(%1$s.example.org)"))
                        .namedBy("no-backticks.example.org", "error while parsing rule"),
                UserError.of("two-hosts", "traefik/traefik/issues/10116", owner -> {
                            owner.alsoServe("second");
                            owner.deploy(ROUTER + "rule=Host(`%1$s.example.org`, `second.example.org`)");
                        })
                        .namedBy("two-hosts.example.org", "unexpected number of parameters"),
                UserError.of(
                                "empty-host",
                                "traefik/traefik/issues/7679",
                                owner -> owner.deploy(ROUTER + "rule=Host(``)"))
                        .namedBy("empty-host@docker", "empty args for matcher Host")
                        .fixedBy(Remedy.described(
                                "whole host name into the label (\\S+rule)",
                                (owner, found) -> owner.relabel(
                                        labels -> labels.put(found.group(1), "Host(`" + owner.host() + "`)")))),
                UserError.of(
                                "open-bracket",
                                "traefik/traefik/issues/7176",
                                owner -> owner.deploy(ROUTER + "rule=Host(`%1$s.example.org`) && (PathPrefix(`/`)"))
                        .namedBy("open-bracket.example.org", "expected ')'"));
    }

    private static List<UserError> ofDroppedContainers() {
        return List.of(
                UserError.of(
                                "not-enabled",
                                "traefik/traefik/issues/5972",
                                owner -> owner.deploy("traefik.enable", "traefik.enabled=true"))
                        .namedBy("not-enabled.example.org", "does not know the label traefik.enabled"),
                MISSING_KEY,
                UserError.of("copied-router", "traefik/traefik/issues/7738", owner -> {
                            owner.alsoServe("copy");
                            owner.deploy();
                            owner.run(owner.container(
                                    "copy", "traefik.enable=true", ROUTER + "rule=Host(`copy.example.org`)"));
                        })
                        .namedBy("copy.example.org", "define the router copied-router differently"),
                UserError.of(
                                "two-services",
                                "traefik/traefik/issues/4807",
                                owner -> owner.deploy(
                                        "traefik.http.services.%1$s." + PORT, "traefik.http.services.console." + PORT))
                        .namedBy("two-services.example.org", "has the services console, two-services"),
                UserError.of(
                                "no-port",
                                "traefik/traefik/issues/5705",
                                owner -> owner.deploy(
                                        container -> container.exposing(), "traefik.port=" + EchoApplication.PORT))
                        .namedBy("no-port.example.org", "exposes no port"),
                UserError.of(
                                "old-labels",
                                "andyabih/laravel-docker-actions-skeleton/pull/1",
                                owner -> owner.deploy(ROUTER + "rule", "traefik.frontend.rule=Host:%1$s.example.org"))
                        .namedBy("old-labels.example.org", "is Traefik 1 syntax"));
    }
}
