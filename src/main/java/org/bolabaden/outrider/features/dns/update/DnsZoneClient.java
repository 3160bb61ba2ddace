package org.bolabaden.outrider.features.dns.update;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.bolabaden.outrider.core.config.settings.DnsSettings;
import org.bolabaden.outrider.features.dns.records.ZoneChange;
import org.bolabaden.outrider.features.dns.records.ZoneRecord;
import org.bolabaden.outrider.support.http.VertxHttpClient;

/**
 * A DNS zone at its provider. Only one thread may use it, and each call blocks until it ends or its deadline passes.
 */
public interface DnsZoneClient {
    /** Returns the zone that the settings describe, without contacting the provider. */
    static DnsZoneClient of(DnsSettings settings, Map<String, String> environment, VertxHttpClient http) {
        return switch (settings.provider()) {
            case DnsSettings.Cloudflare cloudflare ->
                new CloudflareZone(
                        cloudflare,
                        environment,
                        http,
                        new CloudflareRateLimiter(
                                CloudflareRateLimiter.CLOUDFLARE_MAX, CloudflareRateLimiter.CLOUDFLARE_WINDOW));
            case DnsSettings.Rfc2136 server ->
                new Rfc2136Zone(server, (int) settings.ttl().toSeconds());
        };
    }

    /**
     * Reads all address records of the names from the provider.
     *
     * @throws InterruptedException when the thread is asked to stop
     */
    List<ZoneRecord> records(List<String> names) throws ZoneException, InterruptedException;

    /** Returns the names that were a CNAME when {@link #records} last read them. */
    default Set<String> aliases() {
        return Set.of();
    }

    /** Returns the minimum time between two readings of this many names, if this many nodes read them too. */
    default Duration minPause(int names, int nodes) {
        return Duration.ZERO;
    }

    /**
     * Makes one change, which was planned for what {@link #records} returned last. A change that fails may still have
     * been applied.
     *
     * @throws ZoneException a {@linkplain ZoneException#isConflict() conflict} when the zone is not as it was read
     * @throws InterruptedException when the thread is asked to stop
     */
    void apply(ZoneChange change) throws ZoneException, InterruptedException;
}
