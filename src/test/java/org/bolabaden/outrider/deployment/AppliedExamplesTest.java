package org.bolabaden.outrider.deployment;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bolabaden.outrider.cli.edit.HostLocalAddresses;
import org.junit.jupiter.api.Test;

class AppliedExamplesTest {
    private static final Pattern APPLIED =
            Pattern.compile("(?s)\n# (?:Add to )?/etc/bolabaden/(\\S+) on [^\n]*, then apply\n(.*?)```");

    @Test
    void noExampleOfTheManualHasAnAddressThatStopsApply() throws IOException {
        Map<String, String> files;
        try (Stream<Path> pages = Files.walk(Path.of("docs"))) {
            files = pages.filter(page -> page.toString().endsWith(".md"))
                    .flatMap(page -> APPLIED.matcher(Deployment.text(page)).results())
                    .collect(Collectors.toMap(block -> block.group(1), block -> block.group(2), String::concat));
        }
        HostLocalAddresses local = new HostLocalAddresses(List.of(), Set.of(), Set.of(), Set.of());

        assertThat(files.values()).anyMatch(text -> text.contains("http://127.0.0.1"));
        assertThat(files.keySet())
                .flatMap(file -> local.in(file, new HostLocalAddresses.Change(Map.of(), files, files)))
                .isEmpty();
    }
}
