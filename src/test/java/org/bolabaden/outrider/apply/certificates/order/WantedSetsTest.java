package org.bolabaden.outrider.apply.certificates.order;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.bolabaden.outrider.config.registry.Configuration;
import org.bolabaden.outrider.config.registry.NodeSettings;
import org.bolabaden.outrider.config.registry.load.ConfigurationDirectory;
import org.bolabaden.outrider.config.registry.yaml.ConfigurationException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class WantedSetsTest {
    private static final String ZONE =
            "dns: {provider: rfc2136, server: '127.0.0.1:53', zone: example.org, names: [example.org], address: 203.0.113.5}";

    @TempDir
    Path directory;

    private List<String> wanted(String watcher, String services) throws IOException, ConfigurationException {
        Files.writeString(directory.resolve("watcher.yaml"), "node: node1.example.org\n" + watcher);
        Files.writeString(directory.resolve("services.yaml"), services);
        ConfigurationDirectory files = new ConfigurationDirectory(directory, Map.of());
        NodeSettings settings = files.settings();
        Set<String> names =
                ServedNames.of(new Configuration(settings, files.registry(settings), Instant.EPOCH), Optional.empty());
        return WantedSets.of(names, settings.node(), settings.dns(), true).stream()
                .map(set -> set.names() + (set.byDns() ? " by DNS" : set.canBeProven() ? " by HTTP" : " by nothing"))
                .toList();
    }

    @Test
    void namesInTheZoneShareWildcardsAndOthersGetOneEach() throws Exception {
        assertThat(wanted(ZONE, """
                http:
                  shop.example.org: {aliases: [shop.example.net, notexample.org], backends: ['node1.example.org:80']}
                  a.dev.example.org: {aliases: [b.dev.example.org], backends: ['node1.example.org:80']}
                """))
                .containsExactly(
                        "*.dev.example.org by DNS",
                        "*.example.org, example.org by DNS",
                        "*.node1.example.org by DNS",
                        "notexample.org by HTTP",
                        "shop.example.net by HTTP");
    }

    @Test
    void withoutAZoneANodeOrdersTheNamesByWhichPeersAskIt() throws Exception {
        assertThat(wanted("", """
                http:
                  shop.example.org:
                    backends: [{url: 'https://shop.node1.example.org'}, {url: 'https://shop.node2.example.org'}, {url: 'https://cdn.example.net'}]
                """)).containsExactly("shop.example.org by HTTP", "shop.node1.example.org by HTTP");
    }

    @Test
    void cloudflaresZoneIsKnownByItsNamesIfItIsNotWritten() throws Exception {
        assertThat(wanted(
                        "dns: {provider: cloudflare, names: ['*.example.net'], address: 203.0.113.5}",
                        "http: {www.example.net: {backends: ['node1.example.org:80']}}"))
                .containsExactly("*.example.net, example.net by DNS");
    }

    @Test
    void whatNoPublicAuthoritySignsIsLeftOutAndAWildcardNeedsTheZone() throws Exception {
        assertThat(wanted("", """
                http:
                  intranet: {aliases: [nas.lan, 10.0.0.1], backends: ['node1.example.org:80']}
                  apps: {hosts: ['app-*.example.net'], backends: ['node1.example.org:80']}
                tcp:
                  db.example.org: {port: 5432, backends: ['node1.example.org:5433']}
                """)).containsExactly("*.example.net by nothing");
    }
}
