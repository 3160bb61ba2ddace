package org.bolabaden.outrider.dns.update;

import java.util.List;
import java.util.Map;
import org.bolabaden.outrider.http.HttpCaller;
import org.bolabaden.outrider.registry.DnsSettings;

/** The TXT records of a zone, each added and removed by its value, so that others of the same name stay. Each call blocks. */
public interface ZoneTexts {
    /** One record. */
    record Text(String name, String value) {}

    /** The zone of those settings. */
    static ZoneTexts of(DnsSettings settings, Map<String, String> environment, HttpCaller web) {
        return switch (settings.provider()) {
            case DnsSettings.Cloudflare cloudflare ->
                new CloudflareTexts(new CloudflareZone(
                        cloudflare,
                        environment,
                        web,
                        new RequestBudget(RequestBudget.CLOUDFLARE_MOST, RequestBudget.CLOUDFLARE_WINDOW)));
            case DnsSettings.Rfc2136 server -> new Rfc2136Texts(server);
        };
    }

    void add(Text text) throws ZoneException, InterruptedException;

    /** Does nothing if the record is not there. */
    void remove(Text text) throws ZoneException, InterruptedException;

    /** The names or addresses of the servers that answer the public for that name; none if the provider does not tell. */
    List<String> nameServers(String name) throws InterruptedException;
}
