package org.bolabaden.outrider.core.config.load;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.management.ThreadMXBean;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import org.bolabaden.outrider.core.config.Registry;
import org.bolabaden.outrider.core.config.Service;
import org.bolabaden.outrider.core.config.values.ServiceName;
import org.bolabaden.outrider.core.config.yaml.ConfigurationError;
import org.bolabaden.outrider.core.config.yaml.ConfigurationException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * A running node decodes only the edited part of its registry. A node that starts on the same files decides what must
 * come of it.
 */
@Tag("untimed")
class EditedRegistryTest {
    private static final List<String> LINES = List.of(
            "",
            "# a comment",
            "http:",
            "tcp:",
            "nodes:",
            "---",
            "  }",
            "defaults: {check: {interval: 7s}}",
            "nodes: {node1: {address: 10.0.0.9}}",
            "  s3.example.org: {backends: [node1:81]}",
            "  S5.example.org: {backends: [node1:81]}",
            "  new.example.org: {backends: [node2:81]}",
            "  new.example.org: {backends: [node2:81],",
            "  new.example.org: &a {backends: [node2:81]}",
            "  other.example.org: *a",
            "  <<: {s4.example.org: {backends: [node2:82]}}",
            "  '*.example.net': {backends: [node2:81]}",
            "  text.example.org: |",
            "  quoted.example.org: '",
            "  db: {port: 5432, backends: [node1:5433]}",
            "    aliases: [s7.example.org]",
            "    aliases: [www.example.com]",
            "    depends_on: [s9.example.org]",
            "    balance: leastconn",
            "      - node3:80");

    @TempDir
    Path directory;

    @Test
    void afterAnyEditsARunningNodeHasTheRegistryOrTheErrorsOfOneThatStarts() throws IOException {
        int taken = 0;
        for (long seed = 0; seed < Long.getLong("outrider.registries", 150); seed++) {
            Random random = new Random(seed);
            ConfigurationDirectory running = new ConfigurationFiles(directory).read();
            List<String> good = registry(random);
            String lineEnd = seed % 7 == 0 ? "\r\n" : "\n";
            for (int edit = 0; edit < 12; edit++) {
                List<String> lines = edit == 0 ? good : edited(good, random);
                String text = String.join(lineEnd, lines) + lineEnd;
                Files.writeString(directory.resolve("services.yaml"), text);

                Object expected = outcome(new ConfigurationFiles(directory).read());

                assertThat(outcome(running))
                        .as("seed %d, edit %d:%n%s", seed, edit, text)
                        .isEqualTo(expected);
                if (expected instanceof Loaded && edit > 0) {
                    good = lines;
                    taken++;
                }
            }
        }
        assertThat(taken).as("edits without a mistake").isGreaterThan(300);
    }

    @Test
    void oneMoreServiceAmongThousandsCostsLessThanHalfOfAWholeLoad() throws Exception {
        List<String> lines = new ArrayList<>(List.of("version: 1", "http:"));
        IntStream.range(0, 2_000).forEach(number -> lines.addAll(inBlocks(number)));
        ConfigurationFiles files =
                new ConfigurationFiles(directory).with("services.yaml", lines.toArray(String[]::new));
        ConfigurationDirectory running = files.read();
        Registry before = running.registry(running.settings());
        lines.addAll(2 + 1_000 * inBlocks(0).size(), inBlocks(2_000));
        files.with("services.yaml", lines.toArray(String[]::new));

        assertThat(allocatedByALoad(running)).isLessThan(allocatedByALoad(files.read()) / 2);

        ServiceName untouched = new ServiceName("s1999.example.org");
        assertThat(running.registry(running.settings()).services().get(untouched))
                .isSameAs(before.services().get(untouched));
    }

    @Test
    void aFileThatAnUntouchedServiceNamesIsJudgedAtEachLoad() throws Exception {
        List<String> lines = new ArrayList<>(List.of("version: 1", "http:"));
        IntStream.range(0, 9).forEach(number -> lines.addAll(inBlocks(number)));
        lines.add(2 + 4 * inBlocks(0).size(), "  own.example.org: {backends: [node1:80], error_pages: [503.html]}");
        ConfigurationFiles files = new ConfigurationFiles(directory)
                .with("503.html", "Sorry")
                .with("services.yaml", lines.toArray(String[]::new));
        ConfigurationDirectory running = files.read();
        assertThat(running.lint()).isEmpty();

        Files.delete(directory.resolve("503.html"));
        Files.createSymbolicLink(directory.resolve("503.html"), Path.of("/dev/null"));

        assertThat(running.lint()).isNotEmpty().isEqualTo(files.read().lint());
    }

    /** A registry, with its services also in their order. */
    private record Loaded(Registry registry, List<Service> services) {}

    private static Object outcome(ConfigurationDirectory directory) {
        List<Registry> found = new ArrayList<>();
        List<ConfigurationError> errors = directory.lint(found::add);
        return found.isEmpty()
                ? errors
                : new Loaded(
                        found.getFirst(),
                        List.copyOf(found.getFirst().services().values()));
    }

    private static long allocatedByALoad(ConfigurationDirectory directory) throws ConfigurationException {
        ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
        long before = threads.getCurrentThreadAllocatedBytes();
        directory.registry(directory.settings());
        return threads.getCurrentThreadAllocatedBytes() - before;
    }

    private static List<String> registry(Random random) {
        List<String> http = new ArrayList<>(List.of("http:"));
        List<String> tcp = new ArrayList<>(List.of("tcp:"));
        for (int number = 0; number < 14; number++) {
            http.addAll(
                    random.nextBoolean()
                            ? inBlocks(number)
                            : List.of("  s" + number + ".example.org: {backends: [node1:80]}"));
            tcp.add("  t" + number + ": {port: " + (7000 + number) + ", backends: [node2:90]}");
        }
        List<String> lines = new ArrayList<>(List.of("version: 1"));
        (random.nextBoolean() ? List.of(http, tcp) : List.of(tcp, http)).forEach(lines::addAll);
        return lines;
    }

    private static List<String> inBlocks(int number) {
        return List.of(
                "  s" + number + ".example.org:",
                "    check: {type: http, path: /health}",
                "    backends:",
                "      - {host: node1, port: 80}",
                "      - {host: node2, port: 80}");
    }

    private static List<String> edited(List<String> before, Random random) {
        List<String> lines = new ArrayList<>(before);
        do {
            int at = random.nextInt(lines.size());
            String line = lines.get(at);
            switch (random.nextInt(7)) {
                case 0 -> lines.remove(at);
                case 1 -> lines.add(random.nextInt(lines.size()), lines.remove(at));
                case 2 -> lines.set(at, random.nextBoolean() ? "  " + line : "#" + line);
                case 3 -> lines.set(at, line.replace("0", "1"));
                default -> lines.add(at + 1, LINES.get(random.nextInt(LINES.size())));
            }
        } while (random.nextInt(4) == 0);
        return lines;
    }
}
