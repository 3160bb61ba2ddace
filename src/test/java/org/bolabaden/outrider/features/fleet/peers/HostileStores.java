package org.bolabaden.outrider.features.fleet.peers;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import org.bolabaden.outrider.core.config.values.NodeName;
import org.bolabaden.outrider.fuzz.JsonGrammar;
import org.bolabaden.outrider.fuzz.Reading;
import org.bolabaden.outrider.fuzz.Target;

/** What lies in a store that the peers share, and who may write there is not for this node to say. */
public final class HostileStores {
    private static final ObjectMapper JSON = new ObjectMapper();

    private HostileStores() {}

    /** All of them. */
    public static List<Target> targets() {
        return List.of(
                Target.answering("store-redis", input -> word(new String(input, StandardCharsets.UTF_8)))
                        .by(new JsonGrammar()),
                Target.answering("store-etcd", HostileStores::pair).by(new JsonGrammar()));
    }

    private static Reading word(String text) {
        StoredNodeReport word = StoredNodeReport.of(text);
        Optional<NodeReport> report = PeerStoreClient.understood(new NodeName("node2"), word.text());
        return report.map(HostilePeers::told).orElse(Reading.of(false));
    }

    /** A response to a range: pairs whose keys and values are in base64. */
    private static Reading pair(byte[] input) {
        JsonNode response;
        try {
            response = JSON.readTree(input);
        } catch (IOException noJson) {
            return Reading.of(false);
        }
        boolean any = false;
        for (JsonNode pair : response.path("kvs")) {
            any |= PeerStoreClient.node(EtcdClient.text(pair.path("key"))).isPresent();
            any |= word(EtcdClient.text(pair.path("value"))).accepted();
        }
        return Reading.of(any);
    }
}
