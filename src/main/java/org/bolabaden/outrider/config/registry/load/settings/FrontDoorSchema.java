package org.bolabaden.outrider.config.registry.load.settings;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.bolabaden.outrider.config.registry.load.common.FilePaths;
import org.bolabaden.outrider.config.registry.load.common.Scalars;
import org.bolabaden.outrider.config.registry.settings.FrontDoorRules;
import org.bolabaden.outrider.config.registry.yaml.EitherSchema;
import org.bolabaden.outrider.config.registry.yaml.Key;
import org.bolabaden.outrider.config.registry.yaml.MappingSchema;

/** Describes {@code health_checks.front_door}. */
final class FrontDoorSchema {
    private static final Key<Boolean> CERTIFICATES = Key.optional(
                    "certificates",
                    Scalars.onOrOff(true, false),
                    "Validate certificates as a browser does. Switch it off where a CDN or a tunnel hides them from"
                            + " clients.")
            .byDefault(true, "on");
    private static final Key<Boolean> DNS = Key.optional(
                    "dns",
                    Scalars.onOrOff(true, false),
                    "Check that each new host name resolves, on a node with `certificates:`. Switch it off if some"
                            + " names resolve only for clients.")
            .byDefault(true, "on");
    private static final Key<Path> CA_FILE = FilePaths.key(
            "ca_file", "PEM file with CAs that clients trust besides the system's and `discovery.ca_file`.");

    static final Key<Optional<FrontDoorRules>> KEY = Key.optional(
                    "front_door",
                    new EitherSchema<>(
                            Scalars.<Optional<FrontDoorRules>>onOrOff(
                                    Optional.of(FrontDoorRules.DEFAULT), Optional.empty()),
                            MappingSchema.of(
                                    "a mapping such as {ca_file: clients-ca.pem}",
                                    List.of(CERTIFICATES, DNS, CA_FILE),
                                    fields -> Optional.of(new FrontDoorRules(
                                            fields.value(CERTIFICATES), fields.value(DNS), fields.get(CA_FILE))))),
                    "Report names that this node's own proxy does not serve, or serves with a bad certificate.")
            .byDefault(Optional.of(FrontDoorRules.DEFAULT), "on");

    private FrontDoorSchema() {}
}
