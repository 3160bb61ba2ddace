package org.bolabaden.outrider.features.certificates.order.required;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.bolabaden.outrider.core.config.Configuration;
import org.bolabaden.outrider.core.config.load.ConfigurationDirectory;
import org.bolabaden.outrider.core.config.settings.NodeSettings;
import org.bolabaden.outrider.core.config.values.NodeName;
import org.bolabaden.outrider.core.config.yaml.ConfigurationException;
import org.bolabaden.outrider.features.certificates.order.OrderPlannerInput;
import org.bolabaden.outrider.features.fleet.routing.names.RequestedName;
import org.bolabaden.outrider.features.fleet.routing.names.RequestedNames;
import org.bolabaden.outrider.features.fleet.traefik.model.FileConfigParser;
import org.bolabaden.outrider.features.fleet.traefik.model.TraefikConfig;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RequiredCertificatesTest {
    private static final String ZONE =
            "dns: {provider: rfc2136, server: '127.0.0.1:53', zone: example.org, names: [example.org], address: 203.0.113.5}";

    private static final String IMPORT = "use another name, or put a certificate into certificates.import_dir";

    @TempDir
    Path directory;

    private RequestedNames table = RequestedNames.EMPTY;
    private TraefikConfig traefik = TraefikConfig.EMPTY;
    private boolean dnsFails;

    private List<String> wanted(String watcher, String services) throws IOException, ConfigurationException {
        Files.writeString(directory.resolve("watcher.yaml"), "node: node1.example.org\n" + watcher);
        Files.writeString(directory.resolve("services.yaml"), services);
        ConfigurationDirectory configDirectory = new ConfigurationDirectory(directory, Map.of());
        NodeSettings settings = configDirectory.settings();
        Set<String> names = HostNamesNeedingCertificates.of(
                new Configuration(settings, configDirectory.registry(settings), Instant.EPOCH), table, traefik);
        List<RequiredCertificate> wanted = RequiredCertificates.of(names, settings.node(), settings.dns(), true);
        return new OrderPlannerInput(wanted, Map.of(), List.of(), List.of(), Map.of())
                .needed(_ -> dnsFails, Instant.EPOCH).stream()
                        .map(set -> set.names()
                                + set.unsignable()
                                        .map(why -> ": " + why)
                                        .orElse(
                                                set.byDns()
                                                        ? " by DNS"
                                                        : set.canBeProven() ? " by HTTP" : " by nothing"))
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
    void whatNoPublicAuthoritySignsIsListedWithTheReasonAndAWildcardNeedsTheZone() throws Exception {
        assertThat(wanted("", """
                http:
                  intranet: {aliases: [nas.lan, 10.0.0.1], backends: ['node1.example.org:80']}
                  apps: {hosts: ['app-*.example.net'], backends: ['node1.example.org:80']}
                tcp:
                  db.example.org: {port: 5432, backends: ['node1.example.org:5433']}
                """))
                .containsExactly(
                        "*.example.net by nothing",
                        "intranet: no certificate is requested, because the name is not fully qualified: " + IMPORT,
                        "nas.lan: no certificate is requested, because Let's Encrypt signs no name under .lan: "
                                + IMPORT);
    }

    @Test
    void theNamesOfAWildcardThatFailsGetOneEach() throws Exception {
        dnsFails = true;

        assertThat(wanted(ZONE, "http: {shop.example.org: {backends: ['node1.example.org:80']}}"))
                .contains("*.example.org, example.org by DNS", "shop.example.org by HTTP", "example.org by HTTP");
    }

    @Test
    void everyNameAtWhichThisNodesTraefikEndsTlsIsWanted() throws Exception {
        traefik = FileConfigParser.read("routers.yaml", """
                http:
                  routers:
                    resolved: {rule: 'Host(`resolved.example.net`)', service: app, tls: {certResolver: le}}
                    inner: {rule: 'Host(`inner.example.net`)', service: app, tls: {}}
                tcp:
                  routers:
                    store: {rule: 'HostSNI(`store.example.net`)', service: app, tls: {}}
                    vault: {rule: 'HostSNI(`vault.example.net`)', service: app, tls: {passthrough: true}}
                """);
        table = new RequestedNames(List.of(
                row("node1", "home", 443, RequestedName.Source.HTTP_ROUTER),
                row("node1", "plain", 80, RequestedName.Source.HTTP_ROUTER),
                row("node1", "resolved", 8443, RequestedName.Source.HTTP_ROUTER),
                row("node1", "inner", 8443, RequestedName.Source.HTTP_ROUTER),
                row("node1", "store", 6380, RequestedName.Source.TCP_ROUTER),
                row("node1", "vault", 443, RequestedName.Source.TCP_ROUTER),
                row("node1", "san", 443, RequestedName.Source.TLS_DOMAINS),
                row("node2", "theirs", 443, RequestedName.Source.HTTP_ROUTER)));

        assertThat(wanted("", "http: {}"))
                .containsExactly(
                        "home.example.net by HTTP",
                        "resolved.example.net by HTTP",
                        "san.example.net by HTTP",
                        "store.example.net by HTTP");
    }

    private static RequestedName row(String node, String router, int port, RequestedName.Source source) {
        return new RequestedName(
                router + ".example.net",
                port,
                source,
                Optional.of(new NodeName(node + ".example.org")),
                router + "@file",
                Optional.empty());
    }
}
