package org.bolabaden.outrider.core.haproxy.cfg;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.bolabaden.outrider.core.haproxy.EachHaproxy;
import org.bolabaden.outrider.core.haproxy.HaproxyVersion;
import org.bolabaden.outrider.core.haproxy.cfg.BackendKeywords.Effect;
import org.junit.jupiter.api.Tag;

/** Holds the table against the keywords that each HAProxy says it has. */
@Tag("slow")
class BackendKeywordsTest {
    // HAProxy lists these with another number of arguments than it reads: "source" takes one and then further keywords.
    private static final List<String> MISCOUNTED = List.of("source", "usesrc", "set-proxy-v2-tlv-fmt");

    @EachHaproxy
    void everyKeywordOfABackendIsClassed(HaproxyVersion version) throws Exception {
        List<List<String>> keywords = keywords(version).stream()
                .filter(words -> !List.of("server", "listen").contains(words.getFirst()))
                .toList();

        assertThat(keywords).hasSizeGreaterThan(200);
        assertThat(keywords)
                .filteredOn(words ->
                        BackendKeywords.ofLine(new ProxySection.Line(1, words)).effect() == Effect.UNKNOWN)
                .isEmpty();
    }

    @EachHaproxy
    void everyKeywordOfAServerIsClassedWithItsValue(HaproxyVersion version) throws Exception {
        List<List<String>> keywords = keywords(version).stream()
                .filter(words -> words.getFirst().equals("server"))
                .map(words -> words.subList(3, words.size()))
                .toList();

        assertThat(keywords).hasSizeGreaterThan(80).allSatisfy(words -> {
            String keyword = words.getFirst();
            assertThat(BackendKeywords.ofServer(keyword).effect()).as(keyword).isNotEqualTo(Effect.UNKNOWN);
            assertThat(BackendKeywords.takesValue(keyword))
                    .as(keyword)
                    .isEqualTo(words.contains("+1") || MISCOUNTED.contains(keyword));
        });
    }

    /** Returns the lines below the heading "listen", which stands for every proxy. A star marks a prefix. */
    private static List<List<String>> keywords(HaproxyVersion version) throws IOException, InterruptedException {
        Process haproxy = new ProcessBuilder(version.program().toString(), "-dKcfg", "-q", "-c", "-f", "/dev/null")
                .redirectErrorStream(true)
                .start();
        String dump = new String(haproxy.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        haproxy.waitFor();
        return dump.lines()
                .dropWhile(line -> !line.equals("listen"))
                .skip(1)
                .takeWhile(line -> line.startsWith("\t"))
                .map(line -> List.of(line.strip().replace("*", "").split(" ", -1)))
                .toList();
    }
}
