package org.bolabaden.outrider.apply.render;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import org.bolabaden.outrider.apply.render.model.HopModel;
import org.bolabaden.outrider.apply.render.model.LoadedModel;
import org.bolabaden.outrider.apply.render.model.MaintenancePagesModel;
import org.bolabaden.outrider.apply.render.model.OneAtATimeModel;
import org.bolabaden.outrider.apply.render.model.TemplateModel;
import org.bolabaden.outrider.config.registry.settings.NodeSettings.Template;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A rendered file with secrets is closed to other users, or that is reported. */
class ExposedSecretsDetectorTest {
    private static final String HASH = "$2b$04$k/yUkgrE62V9nmV96JBVb.VedExWJ6oPqMIiYJWMRlSLV2Xq219a6";
    private static final String SECRETS = "basic_auth: staff, request_headers: {X-Api-Key: mellow-otter-4711}";

    @TempDir
    Path directory;

    private OutputsFixture node;

    @BeforeEach
    void openToEverybody() throws IOException {
        chmod("rwxr-xr-x");
        Files.writeString(directory.resolve("staff"), "ann:" + HASH);
        node = new OutputsFixture(directory);
    }

    private void chmod(String mode) throws IOException {
        Files.setPosixFilePermissions(directory, PosixFilePermissions.fromString(mode));
    }

    private void render(String template, String keys) throws Exception {
        node.add(new Template("builtin:" + template, directory.resolve("output"), List.of(), List.of()));
        node.model = new LoadedModel(directory, "", keys).model();
    }

    @ParameterizedTest
    @ValueSource(strings = {"traefik-http", "haproxy-http"})
    void hashesAndHeaderValuesAreReportedOnceAndNotRepeated(String template) throws Exception {
        render(template, SECRETS);

        node.apply();

        assertThat(node.reason("secret_exposed"))
                .contains("output: has hashes of passwords and values of request_headers", directory + " to have")
                .doesNotContain(HASH, "mellow");
        assertThat(node.preview().getFirst().exposure(node.model)).contains(node.reason("secret_exposed"));
        node.told();
        node.apply();
        assertThat(node.told()).doesNotContain("secret_exposed");
    }

    @Test
    void aClosedDirectoryIsEnoughUntilItIsOpened() throws Exception {
        render("traefik-http", SECRETS);
        chmod("rwxr-x---");

        node.apply();
        assertThat(node.told()).doesNotContain("secret_exposed");

        chmod("rwxr-xr-x");
        node.apply();
        assertThat(node.told()).contains("secret_exposed");
    }

    @Test
    void aFileWithoutTheSecretsIsNotReported() throws Exception {
        render("haproxy-tcp", SECRETS);

        node.apply();

        assertThat(directory.resolve("output")).exists();
        assertThat(node.told()).doesNotContain("secret_exposed");
    }

    @Test
    void theKeyOfTheHopIsASecretAlsoForLintWhichDoesNotKnowIt() throws Exception {
        render("haproxy-tcp", "balance: leastconn");
        TemplateModel plain = node.model;
        HopModel hop = new HopModel(
                "127.0.0.1:9181",
                "0123456789abcdef",
                "",
                "",
                "",
                "",
                List.of("10.8.0.2"),
                List.of(),
                List.of(),
                List.of(),
                List.of(),
                List.of(),
                OneAtATimeModel.NONE,
                List.of());
        node.model = new TemplateModel(
                plain.version(),
                plain.registry(),
                plain.node(),
                plain.haproxy(),
                plain.traefik(),
                plain.http(),
                plain.tcp(),
                List.of(),
                hop,
                MaintenancePagesModel.NONE);

        node.apply();

        assertThat(node.reason("secret_exposed"))
                .contains("the secret for forwarding between nodes")
                .doesNotContain(hop.key());
        node.model = plain;
        assertThat(node.preview().getFirst().exposure(plain))
                .get()
                .asString()
                .contains("the secret for forwarding between nodes");
    }
}
