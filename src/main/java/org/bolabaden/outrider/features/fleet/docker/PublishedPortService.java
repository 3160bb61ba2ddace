package org.bolabaden.outrider.features.fleet.docker;

import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.bolabaden.outrider.core.config.RegistrySection;
import org.bolabaden.outrider.core.config.routes.CopyPolicy;
import org.bolabaden.outrider.features.fleet.holders.ApplicationId;
import org.bolabaden.outrider.features.fleet.ownership.ClaimedPlace;
import org.bolabaden.outrider.support.names.HostName;

/**
 * A container of one node that the others reach at a published port, and not through its Traefik.
 *
 * @param name the service's name; a host name in {@code http}
 * @param port the port at which clients reach it on every node; 0 in {@code http}
 * @param published its published port on its own node
 * @param gone when it stopped; empty while it runs
 * @param project its Compose project, or "" outside of one. An empty Optional matches any project: it is used in
 *     {@code http}, where the host name says which containers belong together, and for a release that reports none
 * @param since when its node first saw it; the epoch from a release that does not report it
 * @param copyPolicy what its labels say about copies on other nodes
 * @param publicPort whether its label asks for the port at the nodes' public addresses too
 * @param unknownKeys the keys from another node's release that this release does not know; if there are any, the
 *     container is not served
 */
public record PublishedPortService(
        RegistrySection section,
        String name,
        int port,
        int published,
        Optional<Instant> gone,
        Optional<String> project,
        Instant since,
        CopyPolicy copyPolicy,
        boolean publicPort,
        List<String> unknownKeys) {
    private static final int HIGHEST_PORT = 65_535;
    private static final int MAX_PROJECT = 200;

    public PublishedPortService {
        project = project.map(PublishedPortService::asName)
                .map(text -> text.substring(0, Math.min(text.length(), MAX_PROJECT)));
    }

    /** Creates a service that has no unknown keys, and says nothing about its copies. */
    public PublishedPortService(
            RegistrySection section,
            String name,
            int port,
            int published,
            Optional<Instant> gone,
            Optional<String> project,
            Instant since) {
        this(section, name, port, published, gone, project, since, CopyPolicy.UNSAID, false, List.of());
    }

    /** Creates a container's service that matches any Compose project, and counts as first seen at the epoch. */
    public PublishedPortService(RegistrySection section, String name, int port, int published, Optional<Instant> gone) {
        this(section, name, port, published, gone, Optional.empty(), Instant.EPOCH);
    }

    /** The text with a hyphen for each character that no service's name may have. */
    static String asName(String text) {
        return text.replaceAll("[^A-Za-z0-9._-]", "-");
    }

    public static boolean isName(String text) {
        return text.matches("[A-Za-z0-9][A-Za-z0-9._-]{0,200}");
    }

    /** Returns true if a registry accepts the service's name and ports. */
    public static boolean canBe(PublishedPortService published) {
        boolean named = published.section() == RegistrySection.HTTP
                ? isHost(published.name()) && published.port() == 0
                : isName(published.name()) && isPort(published.port());
        return named && isPort(published.published());
    }

    /** Returns true for a valid host name with a dot. A name without one is local to a node. */
    static boolean isHost(String name) {
        return HostName.isValid(name)
                && !HostName.isAddress(name)
                && name.indexOf('.') > 0
                && Character.isLetterOrDigit(name.charAt(0));
    }

    static boolean isPort(int port) {
        return port > 0 && port <= HIGHEST_PORT;
    }

    /** Returns true if both containers belong to the same service. */
    public boolean isSameAs(PublishedPortService other) {
        return isSameContainerAs(other) && port == other.port;
    }

    /** Returns true if both containers have the same name in the same project, whatever their ports. */
    public boolean isSameContainerAs(PublishedPortService other) {
        return section == other.section
                && name.equalsIgnoreCase(other.name)
                && (project.isEmpty() || other.project.isEmpty() || project.equals(other.project));
    }

    /**
     * Returns the text that tells this container's service from the others of its node. Copies on other nodes have the
     * same.
     */
    public String key() {
        return key(section, application(), String.valueOf(port));
    }

    static String key(RegistrySection section, ApplicationId application, String port) {
        return String.join(
                " ",
                "outrider." + section.key(),
                application.name().toLowerCase(Locale.ROOT),
                application.project().orElse(""),
                port);
    }

    public PublishedPortService since(Instant when) {
        return new PublishedPortService(
                section, name, port, published, gone, project, when, copyPolicy, publicPort, unknownKeys);
    }

    PublishedPortService with(CopyPolicy copyPolicy) {
        return new PublishedPortService(
                section, name, port, published, gone, project, since, copyPolicy, publicPort, unknownKeys);
    }

    PublishedPortService withPublicPort(boolean open) {
        return new PublishedPortService(
                section, name, port, published, gone, project, since, copyPolicy, open, unknownKeys);
    }

    public PublishedPortService gone(Instant when) {
        return new PublishedPortService(
                section,
                name,
                port,
                published,
                gone.or(() -> Optional.of(when)),
                project,
                since,
                copyPolicy,
                publicPort,
                unknownKeys);
    }

    /** Returns the port or the host that the container asks for. */
    public ClaimedPlace place() {
        return section == RegistrySection.HTTP ? ClaimedPlace.site(name) : ClaimedPlace.port(port);
    }

    public ApplicationId application() {
        return new ApplicationId(name, project);
    }
}
