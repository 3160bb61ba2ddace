package org.bolabaden.outrider.features.fleet.docker.services;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.bolabaden.outrider.core.config.values.NodeName;
import org.bolabaden.outrider.features.fleet.docker.LocalPublishedServices.NotReached;
import org.bolabaden.outrider.features.fleet.docker.PublishedPortService;

/**
 * The containers that the other nodes report, divided into those that this release understands and those that it does
 * not. Pure.
 */
public record PeerContainers(Map<NodeName, List<PublishedPortService>> reported) {
    public Map<NodeName, List<PublishedPortService>> understood() {
        Map<NodeName, List<PublishedPortService>> understood = new TreeMap<>(reported);
        understood.replaceAll((node, services) -> services.stream()
                .filter(service -> service.unknownKeys().isEmpty())
                .toList());
        return understood;
    }

    public List<NotReached> refused() {
        return reported.entrySet().stream()
                .flatMap(node -> node.getValue().stream()
                        .filter(service -> !service.unknownKeys().isEmpty())
                        .map(service -> new NotReached(
                                service.name(),
                                String.join(", ", service.unknownKeys()),
                                node.getKey()
                                        + " reports this service with a setting that this release does not"
                                        + " know; upgrade this node")))
                .toList();
    }
}
