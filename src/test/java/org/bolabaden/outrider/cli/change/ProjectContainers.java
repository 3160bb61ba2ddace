package org.bolabaden.outrider.cli.change;

import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bolabaden.outrider.cli.client.ApiJsonMapper;
import org.bolabaden.outrider.core.report.api.json.ServiceJson;
import org.bolabaden.outrider.features.fleet.docker.Container;

/** Containers of Compose projects, as Docker describes them. */
final class ProjectContainers {

    private ProjectContainers() {}

    /** Returns the service's first container. Each label is {@code NAME=VALUE}. */
    static Container container(String project, String service, List<Container.Port> ports, String... labels) {
        Map<String, String> all = new HashMap<>(Map.of("com.docker.compose.project", project));
        Stream.of(labels).map(label -> label.split("=", 2)).forEach(label -> all.put(label[0], label[1]));
        return new Container(service, project + "-" + service + "-1", "image", all, ports, false, Optional.empty());
    }

    /** Returns a service of the node node1 with these containers, and a rule unless that is empty. */
    static ServiceJson.Service service(String name, String rule, int port, String... containers) {
        String named =
                Stream.of(containers).map("{\"name\": \"%s\"}"::formatted).collect(Collectors.joining(","));
        String route = "\"discovered\": {\"rule\": \"%s\", \"since\": \"2027-01-01T00:00:00Z\"},".formatted(rule);
        try {
            return ApiJsonMapper.read(
                    new ObjectMapper().readTree("""
                            {"name": "%s", "section": "%s", "aliases": [], %s "backends": [
                             {"service": "%1$s", "backend": "node1:%d", "node": "node1", "local": true, "up": true, "containers": [%s]}]}
                            """.formatted(
                                    name, rule.isEmpty() ? "tcp" : "http", rule.isEmpty() ? "" : route, port, named)),
                    ServiceJson.Service.class);
        } catch (IOException wrong) {
            throw new AssertionError(wrong);
        }
    }
}
