package org.bolabaden.outrider.features.fleet.docker;

import java.net.InetAddress;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import org.bolabaden.outrider.support.names.HostName;
import org.bolabaden.outrider.support.names.PublicAddressClassifier;

/**
 * What must be known of a container to reach it.
 *
 * @param name its service's name in Compose, else its own name
 * @param place where it was found
 * @param labels by name
 * @param ports the ports that it publishes or exposes
 * @param onHost whether it uses the host's network
 * @param unclear the part of its definition that could not be understood, with the remedy
 * @param traefik how it is started, if it is a Traefik
 */
public record Container(
        String name,
        String place,
        String image,
        Map<String, String> labels,
        List<Port> ports,
        boolean onHost,
        Optional<String> unclear,
        Optional<TraefikStaticConfigSources> traefik,
        Health health) {
    /** What Docker says of a container that it lists as running. Traefik makes routers only for one that is ready. */
    public enum Health {
        /** The container passes its health check, or has none. */
        READY,
        STARTING,
        UNHEALTHY,
        RESTARTING
    }

    public Container {
        labels = Map.copyOf(labels);
        ports = List.copyOf(ports);
    }

    /** Creates a container of which Docker has said nothing. */
    public Container(
            String name,
            String place,
            String image,
            Map<String, String> labels,
            List<Port> ports,
            boolean onHost,
            Optional<String> unclear,
            Optional<TraefikStaticConfigSources> traefik) {
        this(name, place, image, labels, ports, onHost, unclear, traefik, Health.READY);
    }

    /** Creates a container that is no Traefik. */
    public Container(
            String name,
            String place,
            String image,
            Map<String, String> labels,
            List<Port> ports,
            boolean onHost,
            Optional<String> unclear) {
        this(name, place, image, labels, ports, onHost, unclear, Optional.empty());
    }

    /**
     * A port of a container.
     *
     * @param inside the port inside the container
     * @param published the port on the host; 0 if it is not published
     * @param address the host's address at which it is published; empty for all
     */
    public record Port(int inside, int published, String address, boolean udp) {
        /** Returns true if Docker lets the clients of a public node in. */
        boolean takesStrangers() {
            return published > 0
                    && !udp
                    && (address.isEmpty()
                            || (HostName.isAddress(address)
                                    && PublicAddressClassifier.isPublic(InetAddress.ofLiteral(address))));
        }

        public boolean isForThisHostAlone() {
            return address.startsWith("127.") || address.equals("::1") || address.equals("localhost");
        }
    }

    /** Returns a label's value, ignoring the case of its name as Traefik does. */
    public Optional<String> label(String name) {
        return labels.entrySet().stream()
                .filter(label -> label.getKey().equalsIgnoreCase(name))
                .map(Map.Entry::getValue)
                .findFirst();
    }

    /** Returns true if the name of one of its labels begins like that, in any case. */
    public boolean hasLabelBelow(String prefix) {
        return labels.keySet().stream().anyMatch(label -> label.regionMatches(true, 0, prefix, 0, prefix.length()));
    }

    /** The image's name without registry, path and version. */
    public String program() {
        return program(image);
    }

    static String program(String image) {
        String tagged = image.split("@", 2)[0];
        return tagged.substring(tagged.lastIndexOf('/') + 1).split(":", 2)[0].toLowerCase(Locale.ROOT);
    }

    /**
     * Returns true for a container of {@code docker compose run} or of a hook such as {@code pre_start}. It has the
     * labels of its service and is meant to end.
     */
    public boolean isOneOff() {
        return label("com.docker.compose.oneoff").orElse("").equalsIgnoreCase("true")
                || labels.containsKey("com.docker.compose.hook");
    }

    /** Returns its Compose project, or "" outside of one. */
    public String project() {
        return label("com.docker.compose.project").orElse("");
    }
}
