package org.bolabaden.outrider.core.config.load.checks;

import java.util.List;
import org.bolabaden.outrider.core.config.checks.HealthCheckDefinition;
import org.bolabaden.outrider.core.config.checks.HealthCheckDefinition.Dns.RecordType;
import org.bolabaden.outrider.core.config.load.common.ScalarSchemas;
import org.bolabaden.outrider.core.config.yaml.DecodedValuesByKey;
import org.bolabaden.outrider.core.config.yaml.ErrorCollector;
import org.bolabaden.outrider.core.config.yaml.Key;
import org.bolabaden.outrider.support.names.HostName;

/** Describes the keys of a DNS check. */
final class DnsCheckSchema implements CheckKind {
    private static final Key<String> QUERY = Key.optional(
            "query",
            // Accepts any name that a DNS server can have, which is more than host names: underscores and the root are
            // allowed.
            ScalarSchemas.matching(
                    "a DNS name to query",
                    "a name such as site.example.org",
                    "\\.|(?=.{1,253}$)[A-Za-z0-9_-]{1,63}(\\.[A-Za-z0-9_-]{1,63})*\\.?"),
            "The DNS name to query.");
    private static final Key<RecordType> RECORD = Key.optional(
            "record",
            ScalarSchemas.word("a type of record", List.of(RecordType.values()), Enum::name),
            RecordType.A,
            "The type of record to ask for.");
    private static final Key<String> ANSWER = Key.optional(
            "answer",
            ScalarSchemas.matching("an answer", "an address, a name or a text of 1 to 255 characters", "[ -~]{1,255}"),
            "The value that one of the records must have (A, AAAA, CNAME, NS, PTR, TXT). Default: any.");
    private static final Key<HealthCheckDefinition.Dns.Transport> TRANSPORT = Key.optional(
                    "transport",
                    ScalarSchemas.word("a transport", HealthCheckDefinition.Dns.Transport.class),
                    "Ask over UDP or TCP.")
            .byDefault(HealthCheckDefinition.Dns.Transport.UDP, "udp");
    // A placeholder for a missing query. The error was reported, so this registry never takes effect.
    private static final String MISSING = ".";

    @Override
    public String word() {
        return "dns";
    }

    @Override
    public List<Key<?>> keys() {
        return List.of(QUERY, RECORD, ANSWER, TRANSPORT);
    }

    @Override
    public List<Key<?>> required() {
        return List.of(QUERY);
    }

    @Override
    public void verify(DecodedValuesByKey own, ErrorCollector errors) {
        RecordType record = own.value(RECORD);
        own.located(ANSWER)
                .filter(answer -> !fits(answer.value(), record))
                .ifPresent(answer ->
                        errors.add(answer, "does not fit a record of type " + record + ", expected " + fit(record)));
    }

    private static boolean fits(String answer, RecordType record) {
        return switch (record) {
            case A -> HostName.isAddress(answer) && answer.indexOf(':') < 0;
            case AAAA -> HostName.isAddress(answer) && answer.indexOf(':') >= 0;
            default -> record.comparable();
        };
    }

    private static String fit(RecordType record) {
        return switch (record) {
            case A -> "an IPv4 address";
            case AAAA -> "an IPv6 address";
            default -> "no 'answer' key; remove it, since this type's values cannot be compared";
        };
    }

    @Override
    public HealthCheckDefinition build(HealthCheckDefinition.Common common, DecodedValuesByKey own) {
        return new HealthCheckDefinition.Dns(
                common, own.get(QUERY).orElse(MISSING), own.value(RECORD), own.get(ANSWER), own.value(TRANSPORT));
    }
}
