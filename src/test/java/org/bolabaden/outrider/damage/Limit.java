package org.bolabaden.outrider.damage;

import java.time.Duration;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A limit of docs/reference/labels.md#what-probes-miss or docs/reference/services.md#what-outrider-leaves-out. It
 * follows from the change and the client alone, and {@link Judgement} allows only what it says.
 */
enum Limit {
    /** Other nodes than the container's own may call its site well for {@link #FROZEN_CONTAINER_SHOWN}. */
    FROZEN_CONTAINER,
    /**
     * The cache's server joins the backend above it, where services.yaml does not list it. That site may be well while
     * it still serves.
     */
    UNLISTED_SERVER,
    /** The same change leaves the cache without a backend. It may then be "not verified", without an alert. */
    SERVICE_WITHOUT_BACKEND,
    /**
     * The frontend's {@code mode http} joins the Redis section above it. That service may be "not verified", without an
     * alert.
     */
    TCP_SERVICE_IN_MODE_HTTP;

    static final Duration FROZEN_CONTAINER_SHOWN = Duration.ofSeconds(25);

    private static final Pattern FROZEN = Pattern.compile("PROGRAM_FROZEN (alder|birch):(wiki|shop)");

    /** @param damage as {@link Damage#toString} prints it */
    boolean holds(String damage, Timeline client) {
        return switch (this) {
            case FROZEN_CONTAINER -> {
                Matcher frozen = FROZEN.matcher(damage);
                yield frozen.matches()
                        && !client.node().equals(frozen.group(1))
                        && client.service().equals(frozen.group(2) + ".example.org");
            }
            case UNLISTED_SERVER ->
                drops(damage, "listen cache")
                        && client.service().equals("wiki.example.org")
                        && client.failures().size() < client.attempts().size();
            case SERVICE_WITHOUT_BACKEND ->
                drops(damage, "listen cache") && client.service().equals("cache");
            case TCP_SERVICE_IN_MODE_HTTP ->
                drops(damage, "frontend sites") && client.service().equals("redis-main");
        };
    }

    private static boolean drops(String damage, String line) {
        return damage.matches("LINE_DROPPED sidecar:\\S*haproxy.cfg\\S* line \\d+ «" + line + "» to «»");
    }
}
