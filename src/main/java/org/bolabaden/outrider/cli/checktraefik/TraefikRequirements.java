package org.bolabaden.outrider.cli.checktraefik;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.bolabaden.outrider.core.config.settings.TraefikVersion;
import org.bolabaden.outrider.features.fleet.traefik.model.EntryPoint;
import org.bolabaden.outrider.features.fleet.traefik.model.TraefikConfigTree;

/** What one Traefik lacks to be a node's, and how Outrider has to be set up beside it. */
public final class TraefikRequirements {
    private static final int OLDEST = 3;
    // The oldest Traefik that can use HTTP-01 in a fleet. Older ones accept allowACMEByPass, but answer the ACME
    // challenges meant for other nodes themselves.
    private static final TraefikVersion SHARES_CHALLENGES = new TraefikVersion(3, 6, 10);

    private final RequiredTraefikChanges changes = new RequiredTraefikChanges();
    private final TraefikContainer traefik;
    private final StaticConfiguration settings;
    private final Optional<TraefikVersion> version;
    private final String address;
    private final FileProviderDirectory directory;
    private final PublicEntryPoints ports;
    private final Optional<String> resolver;

    /**
     * Works out which changes this Traefik needs.
     *
     * @param running the version that Traefik's API reports
     * @param spare the directory on the host for Outrider's files, if Traefik has none there
     */
    TraefikRequirements(
            TraefikContainer traefik,
            StaticConfiguration settings,
            Optional<TraefikVersion> running,
            TrustedProxyAddresses trusted,
            Path spare)
            throws TraefikInspectionException {
        this.traefik = traefik;
        this.settings = settings;
        this.version = running.or(traefik::version);
        this.address = trusted.own();
        if (version.filter(known -> known.major() < OLDEST).isPresent()) {
            throw new TraefikInspectionException(traefik + " is Traefik " + version.orElseThrow()
                    + ", and Outrider needs Traefik 3: upgrade it first");
        }
        trusted.checkSubnet(traefik);
        if (!settings.tree().at("api").exists()) {
            changes.settings.add(RequiredTraefikSetting.section("api"));
        }
        directory = FileProviderDirectory.find(traefik, settings.tree(), spare, changes);
        Map<String, EntryPoint> entryPoints = settings.entryPoints();
        ports = PublicEntryPoints.find(traefik, entryPoints, address, changes);
        ports.ofHops().forEach(entryPoint -> trusted.check(entryPoint, changes));
        resolver = check(settings.tree(), entryPoints, ports.secure(), changes);
        warnOfRelease();
    }

    private void warnOfRelease() {
        if (version.isEmpty()) {
            changes.warnings.add(
                    "the image of " + traefik + " does not show Traefik's version; Outrider needs Traefik 3");
        }
        if (version.filter(known -> !known.isAtLeast(SHARES_CHALLENGES)).isPresent()
                && settings.tree().at("certificatesResolvers").items().stream()
                        .anyMatch(one -> one.at("acme", "httpChallenge").exists())) {
            changes.warnings.add("certificates by HTTP-01 need Traefik " + SHARES_CHALLENGES + " or newer in a fleet");
        }
    }

    /** Returns true if the running Traefik has everything. */
    public boolean areMet() {
        return changes.isEmpty() && !settings.changed();
    }

    public Optional<TraefikVersion> version() {
        return version;
    }

    public List<String> warnings() {
        return List.copyOf(changes.warnings);
    }

    /** Returns the lines that tell the user what to change in Traefik. */
    public List<String> text() {
        return new RequiredTraefikChangesText(traefik, settings, changes).lines();
    }

    /**
     * The lines for helm-free-deploy/lib/beside.sh, as KEY=VALUE. A key may repeat, and one without a value is left
     * out.
     */
    public List<String> variables() {
        List<String> variables = new ArrayList<>(List.of(
                "CONTAINER=" + traefik.name(),
                "PROJECT=" + traefik.label("com.docker.compose.project"),
                "COMPOSE_FILES=" + traefik.label(RequiredTraefikChangesText.COMPOSE_FILES),
                "NETWORK=" + (traefik.isInHostNetwork() ? "host" : "bridge"),
                "DIRECTORY=" + directory.onHost(),
                "EDGE=" + ports.edge(address).orElse(""),
                "HTTPS_ENTRYPOINT=" + named(ports.secure(), ports.port(), "websecure"),
                "HTTP_ENTRYPOINT="
                        + named(
                                ports.plain(),
                                ports.secure().isPresent() ? PublicEntryPoints.HTTP : ports.port(),
                                "web"),
                "CERT_RESOLVER=" + resolver.orElse("")));
        directory.mounted().forEach((below, source) -> variables.add("MOUNT=" + source + ":" + below));
        return variables.stream()
                .filter(variable -> variable.indexOf('=') < variable.length() - 1)
                .toList();
    }

    /**
     * Returns the entry point's name if watcher.yaml must state it, and else empty text. It must if a certificate
     * resolver is used, or if discovery would guess another entry point.
     */
    private String named(Optional<EntryPoint> entryPoint, int port, String usual) {
        Optional<String> guessed = EntryPoint.forClients(port, usual, settings.entryPoints());
        return entryPoint
                .map(EntryPoint::name)
                .filter(name -> resolver.isPresent() || !guessed.equals(Optional.of(name)))
                .orElse("");
    }

    /**
     * Adds to {@code changes} the settings that the resolvers' ACME challenges need. Returns the resolver that should
     * order certificates for the host names of other nodes.
     */
    private static Optional<String> check(
            TraefikConfigTree settings,
            Map<String, EntryPoint> entryPoints,
            Optional<EntryPoint> secure,
            RequiredTraefikChanges changes) {
        TraefikConfigTree resolvers = settings.at("certificatesResolvers");
        List<String> names = resolvers.keys().stream()
                .filter(name -> resolvers.at(name, "acme").exists())
                .toList();
        names.forEach(name -> checkChallenge(name, resolvers.at(name, "acme"), entryPoints, changes));
        Optional<String> chosen = secure.map(entryPoint -> entryPoint
                        .definition()
                        .at("http", "tls", "certResolver")
                        .text())
                .filter(name -> !name.isEmpty())
                .or(() -> names.size() == 1 ? Optional.of(names.getFirst()) : Optional.empty());
        if (chosen.isEmpty() && names.size() > 1) {
            changes.warnings.add("Traefik has several certificate resolvers (" + String.join(", ", names)
                    + "): set traefik.cert_resolver in watcher.yaml to the one that should get certificates for the"
                    + " other nodes' sites");
        }
        // Choose no resolver without an HTTPS entry point, or with TLS-ALPN-01: its orders would fail and use up the
        // CA's rate limits.
        return chosen.filter(name -> secure.isPresent()
                && !resolvers.at(name, "acme", "tlsChallenge").exists());
    }

    private static void checkChallenge(
            String name, TraefikConfigTree acme, Map<String, EntryPoint> entryPoints, RequiredTraefikChanges changes) {
        if (acme.at("tlsChallenge").exists()) {
            changes.warnings.add("the resolver " + name + " uses TLS-ALPN-01, which fails whenever the CA asks"
                    + " another node: give it a dnsChallenge or an httpChallenge in place of its tlsChallenge");
        }
        Optional.ofNullable(
                        entryPoints.get(acme.at("httpChallenge", "entryPoint").text()))
                .filter(entryPoint ->
                        !entryPoint.definition().at("allowACMEByPass").exists())
                .map(entryPoint -> RequiredTraefikSetting.on("entryPoints", entryPoint.name(), "allowACMEByPass"))
                .filter(setting -> !changes.settings.contains(setting))
                .ifPresent(changes.settings::add);
    }
}
