package org.bolabaden.outrider.core.config.load.checks;

import java.util.List;
import org.bolabaden.outrider.core.config.checks.HealthCheckDefinition;
import org.bolabaden.outrider.core.config.load.common.ScalarSchemas;
import org.bolabaden.outrider.core.config.yaml.DecodedValuesByKey;
import org.bolabaden.outrider.core.config.yaml.Key;

/** Describes the keys of a gRPC check. */
final class GrpcCheckSchema implements CheckKind {
    private static final Key<String> SERVICE = Key.optional(
            "grpc_service",
            ScalarSchemas.matching(
                    "a gRPC service",
                    "a name such as shop.v1.Cart, at most 256 visible characters, or nothing",
                    "[!-~]{0,256}"),
            "",
            "The service whose health is asked for. Default: the whole server.");

    @Override
    public String word() {
        return "grpc";
    }

    @Override
    public List<Key<?>> keys() {
        return List.of(SERVICE, HttpCheckSchema.HOST, TlsOptionsSchema.TLS);
    }

    @Override
    public HealthCheckDefinition build(HealthCheckDefinition.Common common, DecodedValuesByKey own) {
        return new HealthCheckDefinition.Grpc(
                common, own.value(SERVICE), own.get(HttpCheckSchema.HOST), own.get(TlsOptionsSchema.TLS));
    }
}
