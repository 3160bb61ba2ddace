package org.bolabaden.outrider;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * The OpenAPI document is true of every response that the tests get, so no test asks the API past the check of that.
 */
class OwnHttpClientsTest {
    private static final Pattern NAMES_THE_API =
            Pattern.compile("[sS]idecar(\\(\\w*\\))?\\.port\\(\\)|url\\(sidecar\\)|:9180/api");
    private static final Pattern READS_AN_ANSWER =
            Pattern.compile("BodyHandlers|openConnection|getInputStream\\(\\)\\s*\\.readAllBytes|\"curl");
    // Their clients ask a proxy, or a node of another release.
    private static final Set<String> OTHER_SERVERS = Set.of(
            "DeployedNodeIT.java",
            "LabelledNode.java",
            "ListedLoginIT.java",
            "NodesInNamespaces.java",
            "SeedNode.java",
            "RecordedFleet.java");

    @Test
    void aTestWithAClientOfItsOwnHasItsAnswersChecked() throws IOException {
        List<String> unchecked = new ArrayList<>();
        try (Stream<Path> files = Files.walk(Path.of("src/test/java"))) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                String text = Files.readString(file);
                if (NAMES_THE_API.matcher(text).find()
                        && READS_AN_ANSWER.matcher(text).find()
                        && !text.contains("DescribedResponses.checked")) {
                    unchecked.add(file.getFileName().toString());
                }
            }
        }

        assertThat(unchecked)
                .as("pass the API's answers to DescribedResponses.checked")
                .isSubsetOf(OTHER_SERVERS);
    }
}
