package org.bolabaden.outrider.features.dns;

import jakarta.inject.Singleton;
import java.util.List;
import java.util.Optional;
import org.bolabaden.outrider.core.config.Stage;
import org.bolabaden.outrider.core.config.running.RunningConfiguration;
import org.bolabaden.outrider.core.config.settings.DnsSettings;
import org.bolabaden.outrider.core.report.api.json.DnsJson;
import org.bolabaden.outrider.core.report.api.json.StatusDetails;
import org.bolabaden.outrider.core.report.stages.Findings;
import org.bolabaden.outrider.core.sidecar.Feature;
import org.bolabaden.outrider.features.dns.records.DnsStatus;
import org.bolabaden.outrider.features.dns.update.DnsRecordsStage;
import org.bolabaden.outrider.support.events.CauseKind;
import org.bolabaden.outrider.support.observe.ConfigExcerptRedactor;

/** Publishes this node's address in DNS while it serves, and withdraws the addresses of nodes that do not. */
@Singleton
public record DnsFeature(RunningConfiguration configuration, DnsRecordsStage dnsRecords)
        implements Feature, StatusDetails {
    @Override
    public List<Stage> stages() {
        return List.of(dnsRecords);
    }

    @Override
    public Optional<DnsJson.Summary> dns() {
        return dnsRecords.status().map(DnsStatusJson::summary);
    }

    @Override
    public void addTo(Findings found) {
        dnsRecords
                .status()
                .ifPresent(status -> add(status, configuration.settings().dns(), found));
    }

    /**
     * A provider that fails is a fault even while the records are right, because the next withdrawal would fail too.
     */
    private static void add(DnsStatus status, Optional<DnsSettings> settings, Findings found) {
        CauseKind kind = CauseKind.DNS;
        if (status.fault().isPresent() && settings.isPresent()) {
            found.failure(
                    kind,
                    status.faultText(),
                    "this node cannot change or withdraw its public DNS records",
                    "If the provider refuses this node, "
                            + credentials(settings.get().provider())
                            + ". 'outrider dns plan' asks the provider again.");
        } else {
            found.failure(
                    kind,
                    status.faultText(),
                    "the public DNS records are incorrect",
                    "Run 'outrider dns plan', which shows what differs.");
        }
    }

    private static String credentials(DnsSettings.Provider provider) {
        return switch (provider) {
            case DnsSettings.Cloudflare cloudflare ->
                "put a token that may edit the zone into "
                        + cloudflare
                                .tokenFile()
                                .map(ConfigExcerptRedactor::missing)
                                .orElse("CF_API_TOKEN");
            case DnsSettings.Rfc2136 server ->
                "put the key that may update " + server.zone() + " into "
                        + server.keyFile()
                                .map(ConfigExcerptRedactor::missing)
                                .orElse("a file, and name that in dns.key_file");
        };
    }
}
