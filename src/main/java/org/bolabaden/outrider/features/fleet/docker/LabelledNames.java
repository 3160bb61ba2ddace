package org.bolabaden.outrider.features.fleet.docker;

import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bolabaden.outrider.core.config.RegistrySection;
import org.bolabaden.outrider.core.config.Service;
import org.bolabaden.outrider.features.fleet.holders.ApplicationId;
import org.bolabaden.outrider.features.fleet.ownership.RouteClaim;

/** What the labels of some containers ask for, in the texts of {@link OutriderLabels#requests}. Pure. */
public record LabelledNames(Set<String> requests) {
    private static final String OF_A_PORT = "outrider.tcp ";

    public static LabelledNames of(Container container) {
        return new LabelledNames(OutriderLabels.requests(container).collect(Collectors.toSet()));
    }

    /** Returns true if one of them is that of a router for the host, or has that {@link PublishedPortService#key}. */
    public boolean include(String requester, String host) {
        return Stream.of(requester, OutriderLabels.request(requester, host), OutriderLabels.request(requester, ""))
                .anyMatch(requests::contains);
    }

    /** Returns true if the service is made of one of them. */
    public boolean make(Service service) {
        if (service.route().isPresent()) {
            return include(
                    service.route().get().router(), service.route().get().host().text());
        }
        return service.port().isEmpty()
                ? requests.contains(PublishedPortService.key(
                        RegistrySection.HTTP, ApplicationId.of(service.name().value()), "0"))
                : requests.stream()
                        .anyMatch(text -> text.startsWith(OF_A_PORT)
                                && text.endsWith(" " + service.port().getAsInt()));
    }

    public Stream<String> hosts() {
        return requests.stream()
                .filter(text -> !text.startsWith(OF_A_PORT))
                .flatMap(text -> Stream.of(text.split(" ", -1)).skip(1).limit(1))
                .filter(host -> !host.isEmpty());
    }

    public boolean name(String host) {
        return hosts().anyMatch(host::equals);
    }

    /** Returns true if these labels make the claim. */
    public boolean make(RouteClaim claim) {
        String requester = claim.source() == RouteClaim.Source.OUTRIDER
                ? claim.id()
                : claim.requester().name();
        return include(requester, claim.host().text());
    }
}
