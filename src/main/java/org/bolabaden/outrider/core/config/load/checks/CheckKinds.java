package org.bolabaden.outrider.core.config.load.checks;

import java.time.Duration;
import java.util.List;
import java.util.stream.Collectors;
import org.bolabaden.outrider.core.config.RegistrySection;
import org.bolabaden.outrider.core.config.checks.EscapedBytes;
import org.bolabaden.outrider.core.config.checks.HealthCheckDefinition;
import org.bolabaden.outrider.core.config.load.common.RestrictedSchema;
import org.bolabaden.outrider.core.config.load.common.ScalarSchemas;
import org.bolabaden.outrider.core.config.yaml.DecodedValuesByKey;
import org.bolabaden.outrider.core.config.yaml.ErrorCollector;
import org.bolabaden.outrider.core.config.yaml.ExecCommandSchema;
import org.bolabaden.outrider.core.config.yaml.Key;
import org.bolabaden.outrider.core.config.yaml.ScalarSchema;

/** The list of all kinds of check. A new kind needs one more line here. */
public final class CheckKinds {
    static final CheckKind HTTP = new HttpCheckSchema();
    static final CheckKind TCP = new TcpCheckSchema();

    /** All kinds of check, in the order of the configuration reference. */
    public static final List<CheckKind> ALL = List.of(
            HTTP,
            TCP,
            new TlsHandshakeCheckSchema(),
            new RedisCheckSchema(),
            new ExecCheckSchema(),
            new GrpcCheckSchema(),
            new DnsCheckSchema());

    /** The keys that are specific to some kinds of check, without duplicates. */
    static final List<Key<?>> KEYS = ALL.stream()
            .<Key<?>>flatMap(kind -> kind.keys().stream())
            .distinct()
            .toList();

    private CheckKinds() {}

    /** Returns the default kind of check for a section. */
    public static CheckKind of(RegistrySection section) {
        return switch (section) {
            case HTTP -> HTTP;
            case TCP -> TCP;
        };
    }

    /** Returns the kinds of check that accept the value for the key, as text such as {@code http or grpc}. */
    static String taking(Key<?> key, Object value) {
        return ALL.stream()
                .filter(kind -> kind.takes(key, value))
                .map(CheckKind::word)
                .collect(Collectors.joining(" or "));
    }

    /** Describes the keys of a gRPC check. */
    static final class GrpcCheckSchema implements CheckKind {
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

    /** Describes the keys of a check of a TLS handshake. */
    static final class TlsHandshakeCheckSchema implements CheckKind {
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

    /** Describes the keys of a check that runs a command. */
    static final class ExecCheckSchema implements CheckKind {
        private static final Key<List<String>> COMMAND = Key.optional(
                "command",
                RestrictedSchema.command(
                        ExecCommandSchema.such("[\"/usr/lib/nagios/plugins/check_ntp\", \"-H\", \"node1\"]")),
                "The program and its arguments, run without a shell. Exit status 0 passes.");
        // A placeholder for a missing command. The error was reported, so this registry never takes effect.
        private static final List<String> MISSING = List.of("false");

        @Override
        public String word() {
            return "exec";
        }

        @Override
        public List<Key<?>> keys() {
            return List.of(COMMAND);
        }

        @Override
        public List<Key<?>> required() {
            return keys();
        }

        @Override
        public HealthCheckDefinition build(HealthCheckDefinition.Common common, DecodedValuesByKey own) {
            return new HealthCheckDefinition.Exec(
                    common, own.get(COMMAND).filter(words -> !words.isEmpty()).orElse(MISSING));
        }
    }

    /** Describes the keys of a TCP check. */
    static final class TcpCheckSchema implements CheckKind {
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
}
