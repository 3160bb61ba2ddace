package org.bolabaden.outrider.features.fleet.peers;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import java.util.function.Function;
import java.util.stream.Stream;
import org.bolabaden.outrider.released.RecordedFleet;
import org.bolabaden.outrider.support.json.JsonTrees;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The reports are those that real nodes of each release have sent. */
class PeerReportReaderTest {
    private static final JsonNodeFactory NODES = JsonNodeFactory.instance;
    private static final List<JsonNode> ODD_VALUES = List.of(
            NODES.nullNode(),
            NODES.numberNode(-1),
            NODES.numberNode(7),
            NODES.booleanNode(true),
            NODES.textNode("cedar"),
            NODES.textNode("`no name`"),
            NODES.arrayNode(),
            NODES.objectNode());
    private static final List<String> PIECES = List.of("", " ", ",", "\"", "\\", "{", "}", "[", "]", "{},", "\u00e4");

    private final PeerReportReader reader = new PeerReportReader();

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3})
    void eachReportIsReadAsIfItWereTheFirst(long seed) throws IOException {
        Random random = new Random(seed);
        for (Path release : RecordedFleet.releases()) {
            byte[] recorded = Files.readAllBytes(release.resolve("fleet/answers/alder/report.json"));
            assertThat(reader.read(recorded)).isEqualTo(NodeReportJson.read(recorded));
            for (int round = 0; round < 20; round++) {
                JsonNode json = JsonTrees.parse(recorded);
                changeOneValue(json.path(random.nextBoolean() ? "holders" : "discovered"), random);
                byte[] changed = JsonTrees.bytes(json);

                assertThat(outcome(reader::read, changed)).isEqualTo(outcome(NodeReportJson::read, changed));
            }
        }
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3})
    void aDamagedReportIsRefusedOrReadAsIfItWereTheFirst(long seed) throws IOException {
        Random random = new Random(seed);
        String recorded = new String(ofRelease070(), StandardCharsets.UTF_8);
        for (int round = 0; round < 100; round++) {
            int at = random.nextInt(recorded.length());
            String piece = PIECES.get(random.nextInt(PIECES.size()));
            byte[] damaged = (recorded.substring(0, at) + piece + recorded.substring(at + random.nextInt(2)))
                    .getBytes(StandardCharsets.UTF_8);

            assertThat(outcome(reader::read, damaged)).isEqualTo(outcome(NodeReportJson::read, damaged));
        }
    }

    @Test
    void everyFormOfTheSameJsonGivesTheSameReport() throws IOException {
        String indented = JsonTrees.parse(ofRelease070()).toPrettyString();
        String twice = indented.replaceFirst("[{]", "{\"holders\": {\"ranks\": [{}]}, \"discovered/routes\": [{}],");

        assertThat(List.of(
                        indented.getBytes(StandardCharsets.UTF_8),
                        ("\ufeff" + indented).getBytes(StandardCharsets.UTF_8),
                        indented.getBytes(StandardCharsets.UTF_16),
                        twice.getBytes(StandardCharsets.UTF_8)))
                .map(reader::read)
                .containsOnly(NodeReportJson.read(ofRelease070()));
    }

    @Test
    void aRouteAndAHolderThatHaveNotChangedAreNotReadAgain() throws IOException {
        NodeReport first = reader.read(ofRelease070());
        NodeReport second = reader.read(ofRelease070());

        assertThat(second.routes().orElseThrow().routes().getFirst())
                .isSameAs(first.routes().orElseThrow().routes().getFirst());
        assertThat(second.holders().orElseThrow().holders().getFirst())
                .isSameAs(first.holders().orElseThrow().holders().getFirst());
    }

    private static byte[] ofRelease070() throws IOException {
        return Files.readAllBytes(RecordedFleet.releases().stream()
                .filter(release -> release.endsWith("0c4a58c"))
                .findFirst()
                .orElseThrow()
                .resolve("fleet/answers/alder/report.json"));
    }

    private static Object outcome(Function<byte[], NodeReport> read, byte[] bytes) {
        try {
            return read.apply(bytes);
        } catch (IllegalArgumentException refused) {
            return String.valueOf(refused.getMessage());
        }
    }

    private static void changeOneValue(JsonNode tree, Random random) {
        List<JsonNode> parents = parentsIn(tree).toList();
        if (parents.isEmpty()) {
            return;
        }
        JsonNode parent = parents.get(random.nextInt(parents.size()));
        int at = random.nextInt(parent.size());
        JsonNode odd = ODD_VALUES.get(random.nextInt(ODD_VALUES.size()));
        if (parent instanceof ObjectNode object) {
            object.set(List.copyOf(object.properties()).get(at).getKey(), odd);
        } else if (parent instanceof ArrayNode array) {
            array.set(at, odd);
        }
    }

    private static Stream<JsonNode> parentsIn(JsonNode tree) {
        return tree.isEmpty()
                ? Stream.empty()
                : Stream.concat(Stream.of(tree), tree.valueStream().flatMap(PeerReportReaderTest::parentsIn));
    }
}
