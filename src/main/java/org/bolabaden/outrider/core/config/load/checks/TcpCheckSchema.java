package org.bolabaden.outrider.core.config.load.checks;

import java.util.List;
import org.bolabaden.outrider.core.config.checks.EscapedBytes;
import org.bolabaden.outrider.core.config.checks.HealthCheckDefinition;
import org.bolabaden.outrider.core.config.yaml.DecodedValuesByKey;
import org.bolabaden.outrider.core.config.yaml.Key;
import org.bolabaden.outrider.core.config.yaml.ScalarSchema;

/** Describes the keys of a TCP check. */
final class TcpCheckSchema implements CheckKind {
    private static final Key<EscapedBytes> SEND = Key.optional(
            "send",
            ScalarSchema.text(
                            "a text to send",
                            ExpectedResponseSchema.BYTES,
                            EscapedBytes::parse,
                            schema -> schema.put("minLength", 1).put("maxLength", 4 * EscapedBytes.MAX_LENGTH))
                    // Error messages never quote the text to send, because users put passwords into it.
                    .neverShown(),
            "What to send first, with \\r, \\n, \\t and \\xHH. Without expect, any answer passes.");

    @Override
    public String word() {
        return "tcp";
    }

    @Override
    public List<Key<?>> keys() {
        return List.of(SEND, ExpectedResponseSchema.KEY, TlsOptionsSchema.TLS);
    }

    @Override
    public boolean takes(Key<?> key, Object value) {
        return CheckKind.super.takes(key, value)
                && !(value instanceof ExpectedResponseSchema.Expected expected
                        && expected.tcp().isEmpty());
    }

    @Override
    public HealthCheckDefinition build(HealthCheckDefinition.Common common, DecodedValuesByKey own) {
        return new HealthCheckDefinition.Tcp(
                common,
                own.get(SEND),
                own.get(ExpectedResponseSchema.KEY).flatMap(ExpectedResponseSchema.Expected::tcp),
                own.get(TlsOptionsSchema.TLS));
    }
}
