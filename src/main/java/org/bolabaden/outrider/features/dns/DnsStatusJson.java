package org.bolabaden.outrider.features.dns;

import java.net.InetAddress;
import org.bolabaden.outrider.core.report.api.json.DnsJson;
import org.bolabaden.outrider.features.dns.records.DnsStatus;
import org.bolabaden.outrider.features.dns.records.RecordSetPlan;
import org.bolabaden.outrider.features.dns.records.ZoneChange;
import org.bolabaden.outrider.features.dns.records.ZoneRecord;

/** Converts the state of this node's DNS records to {@link DnsJson}. */
public final class DnsStatusJson {
    private DnsStatusJson() {}

    static DnsJson.Summary summary(DnsStatus status) {
        return new DnsJson.Summary(status.word(), status.faultText());
    }

    /** Converts the state of this node's DNS records to JSON. */
    public static DnsJson.Dns dns(DnsStatus status) {
        return new DnsJson.Dns(
                status.word(),
                status.provider(),
                status.sets().stream().map(DnsStatusJson::set).toList(),
                status.lastRead(),
                status.lastChange().map(made -> new DnsJson.LastChange(made.at(), made.text(), made.reason())),
                status.fault().map(trouble -> new DnsJson.Trouble(trouble.since(), trouble.text())),
                status.edge());
    }

    private static DnsJson.RecordSet set(DnsStatus.OfSet set) {
        RecordSetPlan plan = set.plan();
        return new DnsJson.RecordSet(
                plan.key().name(),
                plan.key().type().name(),
                plan.state().word(),
                plan.reason(),
                set.desired().map(InetAddress::getHostAddress),
                plan.changes().stream().map(ZoneChange::text).toList(),
                set.observed().stream().map(DnsStatusJson::observed).toList());
    }

    private static DnsJson.Observed observed(ZoneRecord record) {
        return new DnsJson.Observed(
                record.address().getHostAddress(),
                record.mark().node(),
                record.mark().leaving(),
                record.ttl(),
                record.proxied());
    }
}
