package org.bolabaden.outrider.features.fleet.docker.services;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import java.time.DateTimeException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.bolabaden.outrider.core.config.RegistrySection;
import org.bolabaden.outrider.core.config.routes.CopyPolicy;
import org.bolabaden.outrider.features.fleet.docker.PublishedPortService;
import org.bolabaden.outrider.support.files.UnknownJsonKeys;

/**
 * Writes and reads the containers' services as JSON, a part of a node's report. An invalid service is left out, and the
 * others hold.
 */
public final class PublishedServicesJson {
    private static final int MAX = 10_000;
    private static final Set<String> KEYS =
            Set.of("section", "name", "port", "published", "since", "project", "gone", "copies", "public");

    private PublishedServicesJson() {}

    /** Writes the services into a JSON array. Equal services give equal text. */
    public static void write(List<PublishedPortService> services, ArrayNode into) {
        services.forEach(service -> {
            var one = into.addObject()
                    .put("section", service.section().key())
                    .put("name", service.name())
                    .put("port", service.port())
                    .put("published", service.published())
                    .put("since", service.since().toString());
            service.project().ifPresent(project -> one.put("project", project));
            service.gone().ifPresent(gone -> one.put("gone", gone.toString()));
            // A release that does not know this key leaves the container out, and so pools no copies that must take
            // turns.
            if (service.copyPolicy() != CopyPolicy.UNSAID) {
                one.put("copies", service.copyPolicy().reportedWord());
            }
            if (service.publicPort()) {
                one.put("public", true);
            }
        });
    }

    /** Reads the valid services of a JSON array. */
    public static List<PublishedPortService> read(JsonNode list) {
        List<PublishedPortService> services = new ArrayList<>();
        for (JsonNode one : list) {
            if (services.size() < MAX) {
                service(one).ifPresent(services::add);
            }
        }
        return services;
    }

    private static Optional<PublishedPortService> service(JsonNode one) {
        try {
            return Optional.of(new PublishedPortService(
                            one.path("section").asText().equals(RegistrySection.HTTP.key())
                                    ? RegistrySection.HTTP
                                    : RegistrySection.TCP,
                            one.path("name").asText(),
                            one.path("port").asInt(),
                            one.path("published").asInt(),
                            one.has("gone")
                                    ? Optional.of(Instant.parse(one.path("gone").asText()))
                                    : Optional.empty(),
                            Optional.ofNullable(one.path("project").textValue()),
                            one.has("since") ? Instant.parse(one.path("since").asText()) : Instant.EPOCH,
                            CopyPolicy.reported(one.path("copies").asText()),
                            one.path("public").booleanValue(),
                            UnknownJsonKeys.beyond(one, KEYS)))
                    .filter(PublishedPortService::canBe);
        } catch (DateTimeException nonsense) {
            return Optional.empty();
        }
    }
}
