package org.bolabaden.outrider.acceptance;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * The traffic that {@link LoadGenerator} sends.
 *
 * @param domain the name that resolves to the nodes in the public DNS
 * @param urls the URLs, requested in turn
 * @param every the time from one request to the next
 * @param keeping whether clients reuse their connections, as browsers do
 * @param redis the port at which each node accepts Redis writes; 0 for no writes
 * @param password the Redis password; empty if there is none
 */
public record LoadRequests(
        String domain, List<String> urls, Duration every, boolean keeping, int redis, String password) {
    /** HTTP and HTTPS requests for a site that runs on two nodes and a site that runs on one. */
    static LoadRequests ofTheSites(String redisPassword) {
        return new LoadRequests(
                "bolabaden.org",
                List.of(
                        "http://bolabaden.org",
                        "https://bolabaden.org",
                        "http://dozzle.bolabaden.org",
                        "https://dozzle.bolabaden.org"),
                Duration.ofMillis(20),
                false,
                Node.REDIS_FRONT,
                redisPassword);
    }

    /** Returns the command-line arguments that {@link #of} parses. */
    List<String> arguments() {
        List<String> arguments = new ArrayList<>(
                List.of(domain, every.toString(), Boolean.toString(keeping), Integer.toString(redis), password));
        arguments.addAll(urls);
        return arguments;
    }

    static LoadRequests of(List<String> arguments) {
        return new LoadRequests(
                arguments.get(0),
                arguments.subList(5, arguments.size()),
                Duration.parse(arguments.get(1)),
                Boolean.parseBoolean(arguments.get(2)),
                Integer.parseInt(arguments.get(3)),
                arguments.get(4));
    }
}
