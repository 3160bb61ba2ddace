package org.bolabaden.outrider.features.fleet.peers;

import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.bolabaden.outrider.core.config.KnownNodes;
import org.bolabaden.outrider.core.config.PeerList;
import org.bolabaden.outrider.core.config.RegistryVersion;
import org.bolabaden.outrider.core.config.values.NodeName;
import org.bolabaden.outrider.support.names.HostName;
import org.jspecify.annotations.Nullable;

/**
 * What a request tells of the sidecar that sends it. With that a node hears of a peer that it does not poll, or polls
 * at a wrong address.
 *
 * @param node the caller's name; empty if it is no sidecar
 * @param source the address that the request comes from
 * @param port the port of the caller's HTTP interface
 * @param version the registry that the caller offers
 * @param withdrawn true if the caller knows that it was removed, and passes no more connections on
 */
public record PeerRequestSender(
        Optional<NodeName> node, String source, int port, Optional<RegistryVersion> version, boolean withdrawn) {
    /** The request header. Its value has four words, and a later release may add more. */
    public static final String HEADER = "X-Outrider-From";

    private static final Pattern VALUE = Pattern.compile("(\\S+) ([0-9]{1,5}) (\\S+) (\\S+).*");
    private static final String WITHDRAWN = "withdrawn";

    static String header(NodeName self, int port, Optional<RegistryVersion> version, boolean withdrawn) {
        return self + " " + port + " " + version.map(RegistryVersion::toString).orElse("-") + " "
                + (withdrawn ? WITHDRAWN : "serving");
    }

    /** Reads the header. A value that is missing or has another form gives a call without a name. */
    public static PeerRequestSender read(@Nullable String header, String source) {
        Matcher words = VALUE.matcher(header == null ? "" : header);
        if (!words.matches() || !HostName.isValid(words.group(1))) {
            return new PeerRequestSender(
                    Optional.empty(), KnownNodes.plain(source), PeerList.PORT, Optional.empty(), false);
        }
        return new PeerRequestSender(
                Optional.of(new NodeName(words.group(1))),
                KnownNodes.plain(source),
                Integer.parseInt(words.group(2)),
                RegistryVersion.read(words.group(3)),
                words.group(4).equals(WITHDRAWN));
    }
}
