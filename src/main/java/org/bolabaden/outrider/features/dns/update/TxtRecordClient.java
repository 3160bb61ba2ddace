package org.bolabaden.outrider.features.dns.update;

import java.util.List;
import java.util.Map;
import org.bolabaden.outrider.core.config.settings.DnsSettings;
import org.bolabaden.outrider.support.http.VertxHttpClient;

/**
 * The TXT records at a DNS provider, each added and removed by its value, so that others of the same name stay. A
 * record goes into the zone that has its name, which need not be the configured one. Each call blocks.
 */
public interface TxtRecordClient {
    /** One TXT record. */
    record Text(String name, String value) {}

    /** Returns the TXT records of the zone that the settings describe. */
    static TxtRecordClient of(DnsSettings settings, Map<String, String> environment, VertxHttpClient http) {
        return switch (settings.provider()) {
            case DnsSettings.Cloudflare cloudflare ->
                new CloudflareTxtRecords(
                        new CloudflareZone(
                                cloudflare,
                                environment,
                                http,
                                new CloudflareRateLimiter(
                                        CloudflareRateLimiter.CLOUDFLARE_MAX, CloudflareRateLimiter.CLOUDFLARE_WINDOW)),
                        settings.domains());
            case DnsSettings.Rfc2136 server -> new Rfc2136TxtRecords(server);
        };
    }

    /**
     * Returns the provider's name or id of the zone that has this name.
     *
     * @throws ZoneException a {@linkplain ZoneException#isForeign() foreign} one if the provider has no such zone, or
     *     if the name is delegated to other name servers
     */
    String zoneOf(String name) throws ZoneException, InterruptedException;

    void add(Text text) throws ZoneException, InterruptedException;

    /** Removes a TXT record. Does nothing if it does not exist. */
    void remove(Text text) throws ZoneException, InterruptedException;

    /**
     * Returns the names or addresses of the public name servers for a name. The list is empty if the provider does not
     * say.
     */
    List<String> nameServers(String name) throws InterruptedException;
}
