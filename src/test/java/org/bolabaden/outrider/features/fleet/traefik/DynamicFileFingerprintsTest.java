package org.bolabaden.outrider.features.fleet.traefik;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.bolabaden.outrider.core.config.Templates;
import org.bolabaden.outrider.core.config.settings.NodeSettings.Template;
import org.bolabaden.outrider.support.files.FileAttributesFingerprint;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DynamicFileFingerprintsTest {
    @TempDir
    Path dynamic;

    @TempDir
    Path elsewhere;

    private final DynamicFileFingerprints fingerprints = new DynamicFileFingerprints();
    private Map<Path, FileAttributesFingerprint> before;

    @BeforeEach
    void theDirectoriesWereListedLongAfterTheirLastChange() throws IOException {
        Files.writeString(dynamic.resolve("tls.yaml"), "tls: {}");
        Files.createSymbolicLink(dynamic.resolve("link.yaml"), elsewhere.resolve("later.yaml"));
        Files.setLastModifiedTime(Files.createDirectory(dynamic.resolve("sites")), FileTime.fromMillis(0));
        before = take();
    }

    private Map<Path, FileAttributesFingerprint> take() {
        Template rendered = Templates.of("builtin:traefik-http", dynamic.resolve("ours.yaml"));
        return fingerprints.take(List.of(rendered), Instant.now().plusSeconds(60));
    }

    @Test
    void aFileThatIsWrittenInPlaceIsAChange() throws IOException {
        Files.writeString(dynamic.resolve("tls.yaml"), "tls: {options: {}}");

        assertThat(take()).containsOnlyKeys(before.keySet()).isNotEqualTo(before);
    }

    @Test
    void aNewFileInASubdirectoryIsFound() throws IOException {
        Path added = Files.writeString(dynamic.resolve("sites/shop.yaml"), "http: {}");

        assertThat(take()).containsKey(added);
    }

    @Test
    void aLinkWhoseTargetAppearsIsFound() throws IOException {
        Files.writeString(elsewhere.resolve("later.yaml"), "http: {}");

        assertThat(take()).containsKey(dynamic.resolve("link.yaml"));
    }

    @Test
    void outridersOwnFileIsNoChange() throws IOException {
        Files.writeString(dynamic.resolve("ours.yaml"), "http: {}");

        assertThat(take()).isEqualTo(before);
    }
}
