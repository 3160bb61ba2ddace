package org.bolabaden.outrider.oracle.certificates;

import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/**
 * The kinds of labels by which a container asks Traefik's resolver for a certificate. R stands for its HTTP router, and
 * T for its TCP router.
 */
enum SiteLabels {
    HOST("R.rule=Host(`HOST`)"),
    TWO_HOSTS("R.rule=Host(`HOST`) || Host(`www.HOST`)"),
    HOST_AND_PATH("R.rule=Host(`HOST`) && PathPrefix(`/api`)"),
    HOST_AND_HEADER("R.rule=Header(`X-Stage`, `beta`) && (Host(`HOST`) && !Path(`/admin`))"),
    CAPITALS("R.rule=Host(`LOUD`)"),
    PUNYCODE("R.rule=Host(`xn--bcher-kva.HOST`)"),
    LOGIN("R.rule=Host(`HOST`)", "R.middlewares=login@file"),
    ADDRESS_LIST("R.rule=Host(`HOST`)", "R.middlewares=office@file"),
    TLS_OPTIONS("R.rule=Host(`HOST`)", "R.tls.options=modern@file"),
    CLIENT_CERTIFICATES("R.rule=Host(`HOST`)", "R.tls.options=staff@file"),
    OWN_REDIRECTION(
            "R.rule=Host(`HOST`)",
            "R-plain.rule=Host(`HOST`)",
            "R-plain.entrypoints=web",
            "R-plain.middlewares=secure@file"),
    LOGIN_AT_PORT_80(
            "R.rule=Host(`HOST`)",
            "R-plain.rule=Host(`HOST`)",
            "R-plain.entrypoints=web",
            "R-plain.middlewares=login@file",
            "R-plain.priority=2147483647"),
    OTHER_ENTRY_POINT("R.rule=Host(`HOST`)", "R.entrypoints=admin"),
    MAIN_AND_SANS("R.rule=Host(`HOST`)", "R.tls.domains[0].main=HOST", "R.tls.domains[0].sans=www.HOST"),
    PATTERN_WITH_DOMAINS(
            "R.rule=HostRegexp(`^(www\\.)?PATTERN$`)", "R.tls.domains[0].main=HOST", "R.tls.domains[0].sans=www.HOST"),
    WILDCARD(
            "R.rule=HostRegexp(`^([a-z]+\\.)?PATTERN$`)", "R.tls.domains[0].main=HOST", "R.tls.domains[0].sans=*.HOST"),
    TCP("T.rule=HostSNI(`HOST`)", "T.entrypoints=websecure"),
    TCP_AT_ITS_OWN_PORT("T.rule=HostSNI(`HOST`)", "T.entrypoints=mqtt"),
    TCP_FOR_ANY_NAME("T.rule=HostSNIRegexp(`^PATTERN$`)", "T.entrypoints=mqtt", "T.tls.domains[0].main=HOST");

    // The constants are immutable lists.
    @SuppressWarnings("ImmutableEnumChecker")
    private final List<String> lines;

    SiteLabels(String... lines) {
        this.lines = List.of(lines);
    }

    List<String> names(String host) {
        return switch (this) {
            case TWO_HOSTS, MAIN_AND_SANS, PATTERN_WITH_DOMAINS -> List.of(host, "www." + host);
            case WILDCARD -> List.of(host, "any." + host);
            case PUNYCODE -> List.of("xn--bcher-kva." + host);
            default -> List.of(host);
        };
    }

    /** Returns the container's labels, each as KEY=VALUE. */
    String[] of(Situation site, EntryPoints entryPoints) {
        boolean tcp = lines.getFirst().startsWith("T");
        boolean inherits = entryPoints == EntryPoints.RESOLVER_AT_THE_ENTRY_POINT
                && site.resolver() == Situation.Resolver.HTTP
                && lines.stream().noneMatch(line -> line.matches("T.*|R\\.(tls|entrypoints).*"));
        String resolver = (tcp ? "T" : "R") + ".tls.certresolver="
                + site.resolver().name().toLowerCase(Locale.ROOT);
        return Stream.concat(lines.stream(), inherits ? Stream.empty() : Stream.of(resolver))
                .map(line -> "traefik." + (tcp ? "tcp" : "http") + ".routers." + site.id()
                        + line.substring(1)
                                .replace("HOST", site.host())
                                .replace("PATTERN", site.host().replace(".", "\\."))
                                .replace("LOUD", site.host().toUpperCase(Locale.ROOT)))
                .toArray(String[]::new);
    }
}
