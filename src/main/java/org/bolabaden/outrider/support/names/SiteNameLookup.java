package org.bolabaden.outrider.support.names;

import java.io.IOException;
import java.net.InetAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/**
 * Looks a site's name up as its clients do, without this host's search list. That list defaults to the host's own
 * domain, so below a wildcard record any name would resolve, also one whose record is lost.
 */
public record SiteNameLookup(HostResolver.Lookup resolver, Path hostsFile) implements HostResolver.Lookup {

    public static SiteNameLookup ofTheMachine() {
        return new SiteNameLookup(HostResolver.Lookup.ofTheMachine(), Path.of("/etc/hosts"));
    }

    /** A final dot turns the search list off. The C library does not find such a name in the hosts file. */
    @Override
    public List<InetAddress> of(String host) throws IOException, InterruptedException {
        boolean asWritten = !host.contains(".") || host.endsWith(".") || HostName.isAddress(host) || isListed(host);
        return resolver.of(asWritten ? host : host + ".");
    }

    private boolean isListed(String host) {
        try {
            return Files.readAllLines(hostsFile, StandardCharsets.ISO_8859_1).stream()
                    .flatMap(line -> Stream.of(line.split("#", 2)[0].split("\\s+")))
                    .anyMatch(host::equalsIgnoreCase);
        } catch (IOException none) {
            return false;
        }
    }
}
