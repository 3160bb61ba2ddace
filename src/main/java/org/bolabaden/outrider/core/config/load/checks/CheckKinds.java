package org.bolabaden.outrider.core.config.load.checks;

import java.util.List;
import java.util.stream.Collectors;
import org.bolabaden.outrider.core.config.RegistrySection;
import org.bolabaden.outrider.core.config.yaml.Key;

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
}
