package org.bolabaden.outrider.features.outputs.render;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import org.bolabaden.outrider.core.config.Templates;
import org.bolabaden.outrider.features.outputs.render.model.HopModel;
import org.bolabaden.outrider.features.outputs.render.model.LoadedModel;
import org.bolabaden.outrider.features.outputs.render.model.MaintenancePagesModel;
import org.bolabaden.outrider.features.outputs.render.model.OneAtATimeModel;
import org.bolabaden.outrider.features.outputs.render.model.TemplateModel;
import org.bolabaden.outrider.support.events.Cause;
import org.bolabaden.outrider.support.events.ClosedByDefault;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A rendered file with secrets is closed to other users. */
class OutputPermissionsTest {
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
        node.add(Templates.of("builtin:" + template, directory.resolve("output")));
        node.model = new LoadedModel(directory, "", keys).model();
    }

    @ParameterizedTest
    @ValueSource(strings = {"traefik-http", "haproxy-http"})
    void aFileWithHashesAndHeaderValuesIsForItsOwnerAlone(String template) throws Exception {
        render(template, SECRETS);

        node.apply();

        assertThat(mode()).isEqualTo("rw-------");
        ClosedByDefault closed = node.preview().getFirst().closing(node.model).orElseThrow();
        assertThat(closed.line())
                .contains("has hashes of passwords and values of request_headers", "chgrp PROXY_GROUP " + directory)
                .doesNotContain(HASH, "mellow");
        assertThat(node.causes()).extracting(Cause::next).containsExactly(closed.fix());
    }

    @Test
    void aDirectoryThatPassesItsGroupOnSharesTheFileWithIt() throws Exception {
        render("traefik-http", SECRETS);
        Files.setAttribute(directory, "unix:mode", 02755);

        node.apply();

        assertThat(mode()).isEqualTo("rw-r-----");
    }

    @Test
    void aClosedDirectoryIsEnoughUntilItIsOpened() throws Exception {
        render("traefik-http", SECRETS);
        chmod("rwxr-x---");
        node.apply();
        assertThat(mode()).isEqualTo("rw-r--r--");
        assertThat(node.causes()).isEmpty();

        chmod("rwxr-xr-x");
        node.apply();
        assertThat(mode()).isEqualTo("rw-------");
    }

    @Test
    void aFileWithoutTheSecretsIsForEverybody() throws Exception {
        render("haproxy-tcp", SECRETS);

        node.apply();

        assertThat(mode()).isEqualTo("rw-r--r--");
    }

    private String mode() throws IOException {
        return PosixFilePermissions.toString(Files.getPosixFilePermissions(directory.resolve("output")));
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

        assertThat(mode()).isEqualTo("rw-------");
        node.model = plain;
        assertThat(node.preview().getFirst().closing(plain).map(ClosedByDefault::why))
                .get()
                .asString()
                .contains("the secret for forwarding between nodes");
    }
}
