package org.bolabaden.outrider.fleet.routing.names;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bolabaden.outrider.fleet.gone.GoneName;
import org.bolabaden.outrider.fleet.gone.GoneNames;
import org.bolabaden.outrider.fleet.gone.StoredClaimKey;
import org.bolabaden.outrider.fleet.routing.reports.FleetClaims;

/** Keeps the names that are down in the {@link NameTable}, and takes those out that were removed or forgotten. Pure. */
public record GoneWantedNames(GoneNames gone, FleetClaims claims) {

    /** Returns the rows of the running containers, corrected for the gone ones. */
    public Stream<WantedName> among(Stream<WantedName> running) {
        Set<String> ended = gone.all().stream()
                .filter(GoneName::isEnded)
                .flatMap(this::rows)
                .map(GoneWantedNames::request)
                .collect(Collectors.toSet());
        List<WantedName> wanted =
                running.filter(row -> !ended.contains(request(row))).toList();
        Set<String> known = wanted.stream().map(GoneWantedNames::request).collect(Collectors.toSet());
        return Stream.concat(
                wanted.stream(),
                gone.all().stream()
                        .filter(GoneName::isDown)
                        .flatMap(this::rows)
                        .filter(row -> !known.contains(request(row))));
    }

    private static String request(WantedName row) {
        return row.node() + " " + row.host() + " " + row.port() + " " + row.asker();
    }

    private Stream<WantedName> rows(GoneName one) {
        StoredClaimKey name = one.name();
        WantedName.Source source =
                switch (name.kind()) {
                    case ROUTE -> WantedName.Source.HTTP_ROUTER;
                    case PASSED -> WantedName.Source.TCP_ROUTER;
                    case OWN_LABEL -> WantedName.Source.OWN_LABEL;
                };
        String asker = name.kind() == StoredClaimKey.Kind.OWN_LABEL ? name.host() : name.asker();
        return ports(one)
                .map(port -> new WantedName(
                        name.hasHost() ? name.host() : "",
                        port,
                        source,
                        Optional.of(one.node()),
                        asker,
                        Optional.empty()));
    }

    private Stream<Integer> ports(GoneName one) {
        StoredClaimKey name = one.name();
        if (name.port() > 0) {
            return Stream.of(name.port());
        }
        String id = name.id();
        return claims.all().stream()
                .filter(claim -> claim.node().equals(one.node()) && claim.id().equals(id))
                .findFirst()
                .map(ContainerWantedNames::ports)
                .orElseGet(() -> Stream.of(NameTable.HTTP, NameTable.HTTPS));
    }
}
