package org.bolabaden.outrider.core.config.load.services;

import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.bolabaden.outrider.core.config.load.common.FilePathSchemas;
import org.bolabaden.outrider.core.config.load.common.ScalarSchemas;
import org.bolabaden.outrider.core.config.settings.DiscoverySettings;
import org.bolabaden.outrider.core.config.yaml.FixedKeyMappingSchema;
import org.bolabaden.outrider.core.config.yaml.Key;
import org.bolabaden.outrider.core.config.yaml.ListSchema;
import org.bolabaden.outrider.core.config.yaml.ScalarSchema;
import org.bolabaden.outrider.core.config.yaml.Schema;
import org.bolabaden.outrider.support.names.Endpoint;

/** Describes {@code discovery:} in watcher.yaml and in services.yaml. */
public final class DiscoverySchema {
    private static final Key<URI> TRAEFIK = Key.optional(
            "traefik",
            BackendSchema.urlOf("Traefik's API"),
            "This node's Traefik API. Default: `traefik.api`, else http://127.0.0.1:8080,"
                    + " else a router that Outrider adds to Traefik's public entry point.");
    private static final Key<URI> EDGE = Key.optional(
            "edge",
            BackendSchema.urlOf("this node's Traefik"),
            "Where the other nodes reach this node's Traefik. Default: https:// and this node's address in `nodes`.");
    private static final Key<Path> CA_FILE = Key.optional(
            "ca_file",
            FilePathSchemas.PLAIN_SCHEMA,
            "PEM file with the CAs that signed the nodes' certificates. Default: the system's.");

    private static final Key<Path> DOCKER = Key.optional(
            "docker",
            ScalarSchema.text(
                    "Docker's socket",
                    "unix:///run/docker.sock, or such a path",
                    DiscoverySchema::socket,
                    schema -> schema.put("pattern", "^(unix://)?/.+$")),
            "Docker's socket, for reading containers' Outrider labels. Default: Docker is not queried.");

    private static final Key<Endpoint> HOP_BIND = Key.optional(
            "hop_bind",
            ScalarSchemas.ENDPOINT,
            "Where HAProxy accepts requests from this node's Traefik, to forward them to other nodes"
                    + " with the client's IP."
                    + " A Traefik in a bridge network needs an address of the host here. Default: 127.0.0.1:9444.");

    /** The schema of {@code discovery:} in watcher.yaml. */
    public static final Schema<DiscoverySettings> OF_NODE = FixedKeyMappingSchema.of(
            "a mapping such as {traefik: \"http://127.0.0.1:8080\"}, or {}",
            List.of(TRAEFIK, EDGE, CA_FILE, DOCKER, HOP_BIND),
            mapping -> new DiscoverySettings(
                    mapping.get(TRAEFIK),
                    mapping.get(EDGE),
                    mapping.get(CA_FILE),
                    mapping.get(DOCKER),
                    mapping.get(HOP_BIND).orElse(DiscoverySettings.USUAL_HOP_BIND)));

    private static final Key<List<String>> NAMES = Key.optional(
            "names",
            new ListSchema<>(
                    ScalarSchemas.matching(
                            "a pattern of host names",
                            "a host name, optionally with *, or with a leading ! to keep it local to each node",
                            "!?[A-Za-z0-9*_.-]{1,253}"),
                    0,
                    "a list such as [\"*.example.org\", \"!dozzle.example.org\"]"),
            "The host names from container labels that all nodes serve; a leading `!` keeps a name local. Default:"
                    + " all.");

    private static final Key<List<String>> HARMLESS = Key.optional(
            "harmless",
            new ListSchema<>(
                    ScalarSchemas.matching(
                            "a middleware", "a name as Traefik shows it, such as bans@file", "[!-~]{1,253}"),
                    0,
                    "a list such as [bans@file]"),
            "Middlewares whose access decisions do not depend on the source IP. Their routes are shared even if"
                    + " nodes forward the client's IP only in headers. A name without @ matches any provider.");

    /** What services.yaml says under {@code discovery:}. */
    record Written(List<String> names, List<String> harmless) {
        static final Written NOTHING = new Written(List.of(), List.of());
    }

    /** The schema of {@code discovery:} in services.yaml. */
    static final Schema<Written> OF_REGISTRY = FixedKeyMappingSchema.of(
            "a mapping such as {names: [\"!dozzle.example.org\"]}",
            List.of(NAMES, HARMLESS),
            mapping -> new Written(mapping.list(NAMES), mapping.list(HARMLESS)));

    private DiscoverySchema() {}

    private static Optional<Path> socket(String text) {
        return Optional.of(text.replaceFirst("^unix://", ""))
                .filter(path -> path.matches("/[A-Za-z0-9/._+@:,=-]{1,1023}"))
                .map(Path::of);
    }
}
