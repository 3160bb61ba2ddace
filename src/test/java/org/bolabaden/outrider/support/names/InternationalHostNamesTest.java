package org.bolabaden.outrider.support.names;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.bolabaden.outrider.core.config.Service;
import org.bolabaden.outrider.core.config.load.ConfigurationFiles;
import org.bolabaden.outrider.core.config.yaml.ConfigurationException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class InternationalHostNamesTest {
    @TempDir
    Path directory;

    @Test
    void aNameWithUmlautsIsTheOneThatBrowsersAskFor() {
        assertThat(HostName.parse("müller.example")).contains("xn--mller-kva.example");
        assertThat(HostName.parse("MÜLLER.Example.")).contains("xn--mller-kva.example");
        assertThat(HostName.parse("mu\u0308ller.example")).contains("xn--mller-kva.example");

        assertThat(HostName.parse("例え.テスト")).contains("xn--r8jz45g.xn--zckzah");
        assertThat(HostName.parse("bücher-und-café.example")).contains("xn--bcher-und-caf-nhb6y.example");
    }

    @ParameterizedTest
    @ValueSource(strings = {"straße.example", "STRAẞE.example", "οδός.example"})
    void aNameThatWouldBecomeAnotherHostMustBeWrittenInAscii(String name) {
        assertThat(new ConfigurationFiles(directory)
                        .with(
                                "services.yaml",
                                "version: 1",
                                "http:",
                                "  " + name + ":",
                                "    aliases: [www." + name + "]",
                                "    backends: [{host: " + name + ", port: 80}, {url: 'http://" + name + "'}, '" + name
                                        + ":81']")
                        .lint())
                .isNotEmpty()
                .allMatch(error -> error.contains("xn-- form"));
        assertThat(HostName.parse(name)).isEmpty();
    }

    @Test
    void whatIsNoNameStaysNone() {
        assertThat(HostName.parse("a b.example")).isEmpty();
        assertThat(HostName.parse("ü..example")).isEmpty();
        assertThat(HostName.parse("„ü“.example")).isEmpty();
        assertThat(HostName.parse("example..")).isEmpty();
        assertThat(HostName.parse("10.8.0.1.")).isEmpty();
    }

    @Test
    void servicesAliasesBackendsUrlsAndNodesAreConverted() throws ConfigurationException {
        ConfigurationFiles files = new ConfigurationFiles(directory)
                .with("watcher.yaml", "node: knoten1.müller.example")
                .with(
                        "services.yaml",
                        "version: 1",
                        "nodes: {knoten1.müller.example: {address: 10.8.0.1}}",
                        "http:",
                        "  müller.example.:",
                        "    aliases: [WWW.Müller.example]",
                        "    backends:",
                        "      - {host: Knoten1.müller.example., port: 80}",
                        "      - {url: 'https://app.Knoten2.müller.example.'}");
        assertThat(files.lint()).isEmpty();
        Service service = files.service("xn--mller-kva.example");
        assertThat(service.aliases()).containsExactly("www.xn--mller-kva.example");
        assertThat(service.backends())
                .extracting(backend -> backend.id().endpoint() + " " + backend.local())
                .containsExactly(
                        "knoten1.xn--mller-kva.example:80 true", "app.knoten2.xn--mller-kva.example:443 false");
    }

    @Test
    void aNameWithAndWithoutItsLastDotIsOneHost() {
        assertThat(new ConfigurationFiles(directory)
                        .with(
                                "services.yaml",
                                "version: 1",
                                "http:",
                                "  app.example: {backends: [{host: n1, port: 80}]}",
                                "  app.example.: {backends: [{host: n1, port: 80}]}")
                        .lint())
                .singleElement()
                .asString()
                .contains("duplicate");
    }
}
