package org.bolabaden.outrider.core.config.load.services;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.bolabaden.outrider.core.config.BackendProtocol;
import org.bolabaden.outrider.core.config.BackendTls;
import org.bolabaden.outrider.core.config.RegistrySection;
import org.bolabaden.outrider.core.config.checks.HealthCheckDefinition;
import org.bolabaden.outrider.core.config.load.common.FilePathSchemas;
import org.bolabaden.outrider.core.config.load.common.RestrictedSchema;
import org.bolabaden.outrider.core.config.load.common.ScalarSchemas;
import org.bolabaden.outrider.core.config.values.HostPattern;
import org.bolabaden.outrider.core.config.yaml.DecodedValuesByKey;
import org.bolabaden.outrider.core.config.yaml.FixedKeyMappingSchema;
import org.bolabaden.outrider.core.config.yaml.Key;
import org.bolabaden.outrider.support.tls.HealthCheckTlsSettings;

/**
 * Describes the protocol for a service's backends. Traffic and checks use the same protocol, whichever of them it is
 * configured for.
 */
final class BackendProtocolSchema {
    /** The protocols for backends: HTTP/1.1 and HTTP/2, each with and without TLS. */
    enum Protocol {
        HTTP,
        HTTPS,
        H2C,
        H2;

        boolean isTls() {
            return this == HTTPS || this == H2;
        }

        boolean isHttp2() {
            return this == H2C || this == H2;
        }
    }

    static final Key<Protocol> PROTOCOL = Key.optional(
            "protocol",
            ScalarSchemas.word("a protocol", Protocol.class),
            "The protocol towards the backends. Default: the health check's protocol.");
    static final Key<Integer> SEND_PROXY = Key.optional(
            "send_proxy",
            ScalarSchemas.word("a version of the PROXY protocol", List.of(1, 2), version -> "v" + version),
            "Speak the PROXY protocol to backends.");

    private static final Key<Path> CA = Key.optional(
            "ca",
            RestrictedSchema.file(FilePathSchemas.PLAIN_SCHEMA),
            "PEM file with the CAs to trust, instead of the system's.");
    private static final Key<String> SERVER_NAME = Key.optional(
            "server_name",
            ScalarSchemas.HOST,
            "The server name to send (SNI) and verify, instead of the" + " URL's host.");
    private static final Key<Boolean> VERIFY =
            ScalarSchemas.flag("verify", true, "If false, any certificate is accepted.");
    static final Key<DecodedValuesByKey> TLS = Key.optional(
            "tls",
            FixedKeyMappingSchema.of("a mapping with ca or server_name", List.of(CA, SERVER_NAME, VERIFY), mapping -> {
                if (!mapping.value(VERIFY)) {
                    mapping.error(CA, "is ignored with 'verify: false', expected either 'ca' or 'verify: false'");
                }
                return mapping;
            }),
            "How the certificates of https backends are verified.");

    private BackendProtocolSchema() {}

    /** Returns the protocol for a service's backends. What is not configured is taken from the service's check. */
    static BackendProtocol of(DecodedServiceEntry service, HealthCheckDefinition check) {
        DecodedValuesByKey keys = service.keys();
        Optional<Protocol> written = keys.get(PROTOCOL);
        BackendProtocol protocol = new BackendProtocol(
                written.map(Protocol::isTls)
                        .orElseGet(() -> checkedByTls(service, check).isPresent()),
                keys.get(TLS).orElse(DecodedValuesByKey.NONE).value(VERIFY),
                written.map(Protocol::isHttp2)
                        .orElseGet(
                                () -> checksOfTrafficPort(service, check).anyMatch(HealthCheckDefinition::speaksHttp2)),
                keys.get(SEND_PROXY).orElse(0),
                keys.list(SiteSchema.HOSTS).stream().findFirst().map(host -> HostPattern.sample(host.value())));
        return protocol.equals(BackendProtocol.PLAIN) ? BackendProtocol.PLAIN : protocol;
    }

    /**
     * Returns how the backends' certificates are verified: as configured, else as the check does, else by the name that
     * clients ask for.
     */
    static BackendTls tls(DecodedServiceEntry service, HealthCheckDefinition check, BackendProtocol protocol) {
        DecodedValuesByKey written = service.keys().get(TLS).orElse(DecodedValuesByKey.NONE);
        boolean direct = protocol.tls()
                && service.keys().list(ServiceSchema.BACKENDS).stream()
                        .allMatch(backend -> backend.value().url().isEmpty());
        Optional<HealthCheckDefinition> checked = direct ? checkedByTls(service, check) : Optional.empty();
        Optional<String> name = written.get(SERVER_NAME)
                .or(() -> checked.flatMap(HealthCheckDefinition::tls).flatMap(HealthCheckTlsSettings::serverName))
                .or(() -> checked.flatMap(HealthCheckDefinition::askedHost));
        return new BackendTls(
                written.get(CA)
                        .or(() -> checked.flatMap(HealthCheckDefinition::tls).flatMap(HealthCheckTlsSettings::ca)),
                direct && checked.isEmpty()
                        ? name.or(protocol::host)
                                .or(() -> Optional.of(service.name().value().value()))
                        : name);
    }

    private static Optional<HealthCheckDefinition> checkedByTls(
            DecodedServiceEntry service, HealthCheckDefinition check) {
        return checksOfTrafficPort(service, check)
                .filter(one -> one.tls().filter(HealthCheckTlsSettings::enabled).isPresent())
                .findFirst();
    }

    /**
     * Returns the checks that go to the traffic's port, and so show its protocol. A tcp service has none, because its
     * clients choose the protocol.
     */
    private static Stream<HealthCheckDefinition> checksOfTrafficPort(
            DecodedServiceEntry service, HealthCheckDefinition check) {
        return (check instanceof HealthCheckDefinition.Several several ? several.parts().stream() : Stream.of(check))
                .filter(one -> service.section() == RegistrySection.HTTP
                        && !one.common().elsewhere());
    }
}
