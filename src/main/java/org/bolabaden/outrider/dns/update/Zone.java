package org.bolabaden.outrider.dns.update;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.bolabaden.outrider.dns.Change;
import org.bolabaden.outrider.dns.ZoneRecord;
import org.bolabaden.outrider.http.HttpCaller;
import org.bolabaden.outrider.registry.DnsSettings;

/** A zone at its provider. For one thread; each call blocks, up to its deadlines. */
public interface Zone {
    /** The one of those settings, to which nobody has spoken yet. */
    static Zone of(DnsSettings settings, Map<String, String> environment, HttpCaller web) {
        return switch (settings.provider()) {
            case DnsSettings.Cloudflare cloudflare ->
                new CloudflareZone(
                        cloudflare,
                        environment,
                        web,
                        new RequestBudget(RequestBudget.CLOUDFLARE_MOST, RequestBudget.CLOUDFLARE_WINDOW));
            case DnsSettings.Rfc2136 server ->
                new Rfc2136Zone(server, (int) settings.ttl().toSeconds());
        };
    }

    /**
     * All address records of the names, anew.
     *
     * @throws InterruptedException when the thread is to end
     */
    List<ZoneRecord> records(List<String> names) throws ZoneException, InterruptedException;

    /** Those of the names that {@link #records} read last which are a CNAME. */
    default Set<String> aliases() {
        return Set.of();
    }

    /** The least time between two readings of so many names, when so many nodes do the same. */
    default Duration leastPause(int names, int nodes) {
        return Duration.ZERO;
    }

    /**
     * Makes one change, which was planned for what {@link #records} returned last. When it fails it may have been made all the same.
     *
     * @throws ZoneException a {@linkplain ZoneException#isConflict() conflict} when the zone is not as it was read
     * @throws InterruptedException when the thread is to end
     */
    void apply(Change change) throws ZoneException, InterruptedException;
}
