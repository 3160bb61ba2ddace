package org.bolabaden.outrider.core.config.load.services;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import org.bolabaden.outrider.features.outputs.render.engine.Renderer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class BuiltInTemplateCopyDetectorTest {
    @TempDir
    Path directory;

    private String kindOf(String text) throws Exception {
        return BuiltInTemplateCopyDetector.of(
                Files.writeString(directory.resolve("mine"), text).toString(), directory.resolve("out"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"builtin:traefik-http", "builtin:haproxy-tcp", "builtin:haproxy-http"})
    void anEditedCopyIsOfTheKindOfItsOriginal(String builtin) throws Exception {
        assertThat(kindOf("# mine\n" + Renderer.source(builtin).replace("\n", "\r\n")))
                .isEqualTo(builtin);
    }

    @Test
    void aCopyKeepsItsKindWhileItIsEmptyButNotWhenItIsReplaced() throws Exception {
        Files.write(
                directory.resolve("out"),
                Renderer.source("builtin:haproxy-tcp").lines().limit(2).toList());

        assertThat(kindOf("")).isEqualTo("builtin:haproxy-tcp");
        assertThat(kindOf("# unlike builtin:haproxy-tcp")).endsWith("mine");
    }
}
