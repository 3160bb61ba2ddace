package org.bolabaden.outrider.fleet.docker;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bolabaden.outrider.fleet.holders.DataMount;
import org.bolabaden.outrider.fleet.holders.OwnData;
import org.bolabaden.outrider.support.observe.PrintableText;

/**
 * Finds the data that each container of Docker's list keeps on this node. Pure.
 *
 * <p>A container has the data of its writable mounts, of the Compose services in its {@code depends_on}, and of the
 * containers that answer through its network, as behind a VPN client. Sockets, system paths, memory and network volumes
 * do not count. The host's root counts even if it is read-only: a copy of such a tool would show another host.
 */
final class ContainerData {
    private static final String PROJECT = "com.docker.compose.project";
    private static final String SERVICE = "com.docker.compose.service";
    private static final String NETWORK_OF = "container:";
    private static final int MAX_TEXT = 300;

    /** Removable disks are mounted below /run/media. */
    private static final Pattern SYSTEM_PATH = Pattern.compile(".*\\.sock(et)?|/(proc|sys|dev|(var/)?run(?!/media/)"
            + "|var/log|(usr/)?lib/modules|usr/share/(zoneinfo|ca-certificates|fonts)|tmp/\\.X11-unix|etc/(localtime"
            + "|timezone|hosts|hostname|resolv\\.conf|passwd|group|machine-id|os-release|ssl/certs))(/.*)?");

    private final DockerVolumes volumes;
    private final Map<String, List<JsonNode>> byService = new HashMap<>();
    private final Map<String, List<JsonNode>> byNetworkOwner = new HashMap<>();

    /**
     * Prepares the search.
     *
     * @param list Docker's list of containers, with the stopped ones: a stopped database still has the data
     */
    ContainerData(JsonNode list, DockerVolumes volumes) {
        this.volumes = volumes;
        for (JsonNode listed : list) {
            if (isOneOff(listed)) {
                continue;
            }
            byService
                    .computeIfAbsent(label(listed, PROJECT) + " " + label(listed, SERVICE), _ -> new ArrayList<>())
                    .add(listed);
            String network = listed.path("HostConfig").path("NetworkMode").asText();
            if (network.startsWith(NETWORK_OF)) {
                byNetworkOwner
                        .computeIfAbsent(network.substring(NETWORK_OF.length()), _ -> new ArrayList<>())
                        .add(listed);
            }
        }
    }

    /** Returns the data of an entry of the list. */
    OwnData of(JsonNode container) {
        Map<String, DataMount> bySource = new LinkedHashMap<>();
        Set<String> seen = new HashSet<>(Set.of(ContainerListParser.name(container)));
        Deque<JsonNode> left = new ArrayDeque<>(List.of(container));
        for (boolean own = true; !left.isEmpty(); own = false) {
            JsonNode next = left.remove();
            String service = own ? "" : serviceName(next);
            next.path("Mounts")
                    .valueStream()
                    .flatMap(mount -> mount(mount, service).stream())
                    .forEach(mount -> bySource.putIfAbsent(mount.source(), mount));
            behind(next).filter(one -> seen.add(ContainerListParser.name(one))).forEach(left::add);
        }
        return bySource.isEmpty()
                ? OwnData.NONE
                : new OwnData(
                        List.copyOf(bySource.values()),
                        bySource.keySet().stream().filter(volumes::isPrepared).collect(Collectors.toSet()));
    }

    /** Compose writes {@code depends_on} as {@code db:service_healthy:false,cache:service_started:false}. */
    private Stream<JsonNode> behind(JsonNode listed) {
        Stream<JsonNode> needed = Stream.of(
                        label(listed, "com.docker.compose.depends_on").split(",", -1))
                .map(entry -> entry.split(":", 2)[0])
                .filter(service -> !service.isEmpty())
                .flatMap(service -> byService.getOrDefault(label(listed, PROJECT) + " " + service, List.of()).stream());
        Stream<JsonNode> guests = Stream.of(listed.path("Id").asText(), ContainerListParser.name(listed))
                .flatMap(owner -> byNetworkOwner.getOrDefault(owner, List.of()).stream());
        return Stream.concat(needed, guests);
    }

    private Optional<DataMount> mount(JsonNode mount, String service) {
        boolean writable = mount.path("RW").asBoolean();
        String path = text(mount.path("Destination").asText());
        String source = mount.path("Source").asText();
        String name = text(mount.path("Name").asText());
        return switch (mount.path("Type").asText()) {
            case "bind" ->
                source.equals("/") || (writable && !SYSTEM_PATH.matcher(source).matches())
                        ? Optional.of(new DataMount(DataMount.Kind.BIND, text(source), path, service, Optional.empty()))
                        : Optional.empty();
            case "volume" ->
                volumes.kindOf(name)
                        .filter(_ -> writable)
                        .map(kind -> new DataMount(kind, name, path, service, volumes.madeEmpty(name)));
            default -> Optional.empty();
        };
    }

    /**
     * Returns true for a container of an application, as opposed to one that an operator runs to copy files. A one-off
     * is one too: it may only migrate an empty database.
     */
    static boolean isApplication(JsonNode listed) {
        return listed.path("Labels")
                .propertyStream()
                .map(Map.Entry::getKey)
                .anyMatch(label ->
                        label.equals(SERVICE) || label.startsWith("traefik.") || label.startsWith("outrider."));
    }

    static boolean isOneOff(JsonNode listed) {
        return label(listed, "com.docker.compose.oneoff").equalsIgnoreCase("true");
    }

    private static String serviceName(JsonNode listed) {
        String service = label(listed, SERVICE);
        return text(service.isEmpty() ? ContainerListParser.name(listed) : service);
    }

    private static String label(JsonNode listed, String name) {
        return listed.path("Labels").path(name).asText();
    }

    private static String text(String any) {
        return PrintableText.line(any, MAX_TEXT);
    }
}
