package org.bolabaden.outrider.features.outputs.traefik;

import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.bolabaden.outrider.core.config.Service;
import org.bolabaden.outrider.core.config.settings.NodeSettings;
import org.bolabaden.outrider.core.config.values.HostPattern;
import org.bolabaden.outrider.features.outputs.render.model.HostMatcherSyntaxSelector;
import org.bolabaden.outrider.features.outputs.render.model.RouterCoexistenceRules;
import org.bolabaden.outrider.features.outputs.render.model.RouterCoexistenceRules.OfService;
import org.bolabaden.outrider.features.outputs.render.model.RouterCoexistenceRules.Patterns;
import org.bolabaden.outrider.features.outputs.render.model.TraefikRules;
import org.bolabaden.outrider.features.outputs.traefik.RouterCoexistencePlanner.Note;

/**
 * Decides which TLS options a service's routers have, and which router serves its wildcard hosts. The two are linked
 * because Traefik looks up TLS options by exact host name only.
 */
record RouterTlsOptionsPlanner(
        UserTraefikConfiguration userConfig,
        HostMatcherSyntaxSelector syntax,
        NodeSettings.Traefik traefik,
        Consumer<Note> notes) {
    OfService complete(Service service, OfService planned) {
        EntryPointDefaults entryPoints = userConfig.entryPoints();
        Optional<String> own = service.site().entryPoint().options();
        if (own.isEmpty() && !entryPoints.unknownKeys().isEmpty()) {
            hold(
                    service,
                    "is not served: its routers would lose the setting " + String.join(", ", entryPoints.unknownKeys())
                            + " of the HTTPS entry point, which Outrider does not know; upgrade Outrider, or remove"
                            + " traefik.https_entrypoint from watcher.yaml so that they inherit the entry point's TLS");
            return new OfService(false, false, false, planned.priority(), List.of(), List.of());
        }
        Optional<String> demanding = own.or(entryPoints::options).filter(entryPoints::mayDemandCertificate);
        Optional<HostPattern> opened = demanding
                .filter(_ -> planned.open())
                .flatMap(options -> service.hosts().stream()
                        .filter(host -> syntax.losesOptions(host.text(), options, traefik))
                        .findFirst());
        if (opened.isPresent()) {
            hold(
                    service,
                    "is not served: another router for " + opened.get().text()
                            + " has the default TLS options, so Traefik would drop " + demanding.orElseThrow()
                            + " and ask for no client certificate; remove that router, or give it another host");
            return new OfService(false, false, false, RouterCoexistenceRules.ABOVE_LABELS, List.of(), List.of());
        }
        if (planned.open()) {
            noteOtherOptions(service, own.or(() -> demanding).orElse(""));
        }
        return planned.with(own.isEmpty() ? demanding.orElse("") : "", patterns(service, planned, demanding));
    }

    private void noteOtherOptions(Service service, String named) {
        for (HostPattern host : service.hosts()) {
            syntax.lackedByTheUser(host.text(), named, traefik)
                    .ifPresent(options -> notes.accept(new Note(
                            service.name().value(),
                            false,
                            "has the TLS options " + options + ", but another router for " + host.text()
                                    + " has the default ones, so Traefik drops the options or answers 421 for that router;"
                                    + " remove that router, or give it another host")));
        }
    }

    private Patterns patterns(Service service, OfService planned, Optional<String> demanding) {
        if (demanding.isPresent() && service.hosts().stream().anyMatch(HostPattern::isWild)) {
            hold(
                    service,
                    "is not served for its wildcard hosts: the TLS options " + demanding.get()
                            + " may ask for a client certificate, and Traefik applies them only to exact host names;"
                            + " replace the wildcards with exact host names in services.yaml");
            return Patterns.REFUSED;
        }
        boolean alike =
                planned.priority() == 0 && service.site().entryPoint().options().isEmpty();
        return alike && TraefikRules.sharesOneRate(service) && !hasRouterForEveryHost()
                ? Patterns.WITH_NAMES
                : Patterns.OWN_ROUTER;
    }

    /**
     * Returns true if the user has a catch-all router. It would take the requests for the service's exact host names if
     * these shared the low-priority router of its wildcard hosts.
     */
    private boolean hasRouterForEveryHost() {
        return userConfig.routers().stream()
                .anyMatch(router -> router.takesEveryHost() && router.priority() >= RouterCoexistencePlanner.LAST);
    }

    private void hold(Service service, String why) {
        notes.accept(new Note(service.name().value(), true, why));
    }
}
