package org.bolabaden.outrider.core.config.load.settings;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.bolabaden.outrider.core.config.load.common.FilePathSchemas;
import org.bolabaden.outrider.core.config.load.common.ScalarSchemas;
import org.bolabaden.outrider.core.config.settings.FrontDoorSettings;
import org.bolabaden.outrider.core.config.yaml.FixedKeyMappingSchema;
import org.bolabaden.outrider.core.config.yaml.Key;
import org.bolabaden.outrider.core.config.yaml.ShorthandSchema;

/** Describes {@code health_checks.front_door}. */
final class FrontDoorSchema {
    private static final Key<Boolean> CERTIFICATES = Key.optional(
                    "certificates",
                    ScalarSchemas.onOrOff(true, false),
                    "Validate certificates as a browser does. Switch it off where a CDN or a tunnel hides them from"
                            + " clients.")
            .byDefault(true, "on");
    private static final Key<Boolean> DNS = Key.optional(
                    "dns",
                    ScalarSchemas.onOrOff(true, false),
                    "Check that each host name resolves, once a minute, on a node with `certificates:`. Switch it off if some"
                            + " names resolve only for clients.")
            .byDefault(true, "on");
    private static final Key<Path> CA_FILE = FilePathSchemas.key(
            "ca_file", "PEM file with CAs that clients trust besides the system's and `discovery.ca_file`.");

    static final Key<Optional<FrontDoorSettings>> KEY = Key.optional(
                    "front_door",
                    new ShorthandSchema<>(
                            ScalarSchemas.<Optional<FrontDoorSettings>>onOrOff(
                                    Optional.of(FrontDoorSettings.DEFAULT), Optional.empty()),
                            FixedKeyMappingSchema.of(
                                    "a mapping such as {ca_file: clients-ca.pem}",
                                    List.of(CERTIFICATES, DNS, CA_FILE),
                                    mapping -> Optional.of(new FrontDoorSettings(
                                            mapping.value(CERTIFICATES), mapping.value(DNS), mapping.get(CA_FILE))))),
                    "Probe each site through this node's proxy, and report those that are not served or have a"
                            + " bad certificate.")
            .byDefault(Optional.of(FrontDoorSettings.DEFAULT), "on");

    private FrontDoorSchema() {}
}
