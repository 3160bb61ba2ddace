package org.bolabaden.outrider.core.config.load.settings;

import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.bolabaden.outrider.core.config.load.checks.TlsOptionsSchema;
import org.bolabaden.outrider.core.config.load.common.FilePathSchemas;
import org.bolabaden.outrider.core.config.load.common.ScalarSchemas;
import org.bolabaden.outrider.core.config.load.services.BackendSchema;
import org.bolabaden.outrider.core.config.load.services.RegistryAssembler;
import org.bolabaden.outrider.core.config.settings.NodeSettings.Peer;
import org.bolabaden.outrider.core.config.settings.NodeSettings.Peers;
import org.bolabaden.outrider.core.config.values.NodeName;
import org.bolabaden.outrider.core.config.yaml.DecodedMapping;
import org.bolabaden.outrider.core.config.yaml.FixedKeyMappingSchema;
import org.bolabaden.outrider.core.config.yaml.Key;
import org.bolabaden.outrider.core.config.yaml.ListSchema;
import org.bolabaden.outrider.core.config.yaml.Schema;

/** Describes {@code peers:}. */
final class PeersSchema {
    private static final Key<String> NODE = Key.required("node", ScalarSchemas.HOST, "The name of the other node.");
    private static final Key<URI> URL = Key.required("url", BackendSchema.URL_SCHEMA, "The URL of its HTTP interface.");
    private static final Key<List<Peer>> LIST = Key.optional(
            "list",
            new ListSchema<>(
                            FixedKeyMappingSchema.of(
                                    "a mapping such as {node: node2, url: \"http://10.8.0.2:9180\"}",
                                    List.of(NODE, URL),
                                    mapping -> new Peer(new NodeName(mapping.value(NODE)), mapping.value(URL))),
                            0,
                            "a list of peers")
                    .then((peers, cursor) -> {
                        if (peers.value().size() > RegistryAssembler.MAX_NODES) {
                            cursor.error(
                                    peers.position(),
                                    "more than " + RegistryAssembler.MAX_NODES + " peers, expected fewer");
                        }
                        return Optional.of(peers.value());
                    }),
            "The other nodes and their URLs. Default: the other nodes in services.yaml, at port 9180.");
    private static final Key<Via> VIA = Key.optional(
                    "via",
                    ScalarSchemas.word("a peer transport", Via.class),
                    "How the nodes tell each other what is drained and down: directly, or through a Redis or etcd that"
                            + " you have.")
            .byDefault(Via.HTTP, "http");
    private static final Key<Integer> OBSERVERS = Key.optional(
            "observers",
            ScalarSchemas.wholeNumber("a number of nodes", 1, 100),
            Peers.DEFAULT.observers(),
            "With redis or etcd: how many nodes check each backend at its interval. The other nodes check it"
                    + " less often.");
    private static final Key<Duration> INTERVAL = Key.optional(
            "interval",
            ScalarSchemas.duration("500ms", "1m"),
            Peers.DEFAULT.interval(),
            "How often each node asks the others. A drain reaches them within this time.");
    private static final Key<Path> TOKEN = FilePathSchemas.key(
            "token_file",
            "File with a token that is the same on all nodes. Without it or TLS, the nodes share no"
                    + " containers and drains.");
    private static final Key<Path> CA = FilePathSchemas.key(
            "ca_file", "PEM file with the CAs to trust for nodes reached by https. Default: the system's.");
    private static final Key<Path> CERTIFICATE = FilePathSchemas.key(
            "certificate_file",
            "PEM file with the certificate to show to other nodes, and its chain. Default: that of api.tls.");
    private static final Key<Path> KEY = FilePathSchemas.key(
            "key_file",
            "PEM file with the private key (PKCS#8 or PKCS#1, not encrypted). Default: the certificate's file.");

    static final Schema<Peers> SCHEMA = FixedKeyMappingSchema.of(
            "a mapping such as {token_file: /run/secrets/outrider-peers}",
            List.of(
                    LIST,
                    VIA,
                    INTERVAL,
                    TOKEN,
                    CA,
                    CERTIFICATE,
                    KEY,
                    OBSERVERS,
                    PeerStateStoreSchema.REDIS,
                    PeerStateStoreSchema.ETCD),
            PeersSchema::build);

    private enum Via {
        HTTP,
        REDIS,
        ETCD
    }

    private PeersSchema() {}

    private static Peers build(DecodedMapping mapping) {
        Via via = mapping.value(VIA);
        refuseUnless(via == Via.REDIS, PeerStateStoreSchema.REDIS, mapping);
        refuseUnless(via == Via.ETCD, PeerStateStoreSchema.ETCD, mapping);
        return new Peers(
                mapping.list(LIST),
                mapping.value(INTERVAL),
                mapping.get(TOKEN),
                mapping.get(CA),
                TlsOptionsSchema.credentials(mapping, CERTIFICATE, KEY),
                switch (via) {
                    case HTTP -> Optional.empty();
                    case REDIS ->
                        Optional.of(mapping.get(PeerStateStoreSchema.REDIS).orElse(PeerStateStoreSchema.REDIS_DEFAULT));
                    case ETCD ->
                        Optional.of(mapping.get(PeerStateStoreSchema.ETCD).orElse(PeerStateStoreSchema.ETCD_DEFAULT));
                },
                mapping.value(OBSERVERS));
    }

    private static void refuseUnless(boolean used, Key<?> key, DecodedMapping mapping) {
        if (!used && mapping.has(key)) {
            mapping.error("'" + key.name() + "' is not used, expected 'via: " + key.name() + "' beside it");
        }
    }
}
