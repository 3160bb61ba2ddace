package org.bolabaden.outrider.core.config.load.checks;

import java.time.Duration;
import java.util.List;
import org.bolabaden.outrider.core.config.checks.HealthCheckDefinition;
import org.bolabaden.outrider.core.config.load.common.ScalarSchemas;
import org.bolabaden.outrider.core.config.yaml.DecodedValuesByKey;
import org.bolabaden.outrider.core.config.yaml.ErrorCollector;
import org.bolabaden.outrider.core.config.yaml.Key;

/** Describes the keys of a check of a TLS handshake. */
final class TlsHandshakeCheckSchema implements CheckKind {
    private static final Key<Duration> MIN_VALIDITY = Key.optional(
            "min_validity",
            ScalarSchemas.duration("0s", "365d"),
            Duration.ZERO,
            "How much longer the certificate must be valid.");

    @Override
    public String word() {
        return "tls";
    }

    @Override
    public List<Key<?>> keys() {
        return List.of(MIN_VALIDITY, TlsOptionsSchema.TLS);
    }

    @Override
    public void verify(DecodedValuesByKey own, ErrorCollector errors) {
        own.located(TlsOptionsSchema.TLS)
                .filter(tls -> !tls.value().enabled())
                .ifPresent(off -> errors.add(off, "a check of type tls needs TLS, expected true or TLS settings"));
    }

    @Override
    public HealthCheckDefinition build(HealthCheckDefinition.Common common, DecodedValuesByKey own) {
        return new HealthCheckDefinition.Tls(common, own.value(MIN_VALIDITY), own.get(TlsOptionsSchema.TLS));
    }
}
