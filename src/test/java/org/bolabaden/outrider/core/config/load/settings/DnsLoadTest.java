package org.bolabaden.outrider.core.config.load.settings;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.InetAddress;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.bolabaden.outrider.core.config.load.ConfigurationFiles;
import org.bolabaden.outrider.core.config.load.warnings.ConfigurationWarnings;
import org.bolabaden.outrider.core.config.settings.DnsSettings;
import org.bolabaden.outrider.core.config.settings.DnsSettings.AddressSource;
import org.bolabaden.outrider.core.config.settings.DnsSettings.RecordType;
import org.bolabaden.outrider.core.config.settings.DnsSettings.Withdrawal;
import org.bolabaden.outrider.support.names.Endpoint;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DnsLoadTest {
    @TempDir
    Path directory;

    private DnsSettings load(String name) throws Exception {
        Files.copy(Path.of("src/test/resources/registry/good/" + name), directory.resolve("watcher.yaml"));
        return new ConfigurationFiles(directory).read().settings().dns().orElseThrow();
    }

    private List<String> remedy(String watcher) throws Exception {
        return remedy(watcher, "version: 1");
    }

    private List<String> remedy(String watcher, String services) throws Exception {
        ConfigurationFiles files = new ConfigurationFiles(directory, Map.of());
        files.with("watcher.yaml", watcher).with("services.yaml", services);
        assertThat(files.lint()).isEmpty();
        return ConfigurationWarnings.of(files.read().settings(), files.registry());
    }

    @Test
    void aBriefOneHasItsDefaults() throws Exception {
        assertThat(load("watcher-dns-brief.yaml"))
                .isEqualTo(new DnsSettings(
                        new DnsSettings.Cloudflare(
                                URI.create("https://api.cloudflare.com/client/v4"),
                                Optional.empty(),
                                Optional.empty(),
                                directory.resolve("secrets.env")),
                        List.of("*.example.org"),
                        Set.of(RecordType.A),
                        Duration.ofMinutes(1),
                        false,
                        new AddressSource.Static(List.of(InetAddress.ofLiteral("203.0.113.5"))),
                        false,
                        Duration.ofMinutes(1),
                        Withdrawal.DEFAULT));
    }

    @Test
    void pathsAreAbsoluteNamesInLowerCaseAndTypesThoseOfTheAddresses() throws Exception {
        DnsSettings dns = load("watcher-dns-rfc2136.yaml");

        assertThat(dns.names()).containsExactly("www.example.org");
        assertThat(dns.types()).containsExactlyInAnyOrder(RecordType.A, RecordType.AAAA);
        assertThat(dns.provider())
                .isEqualTo(new DnsSettings.Rfc2136(
                        new Endpoint("2001:db8::53", 53),
                        "example.org",
                        Optional.of(directory.resolve("outrider.key"))));
    }

    @Test
    void everythingThatCanBeSaidIsRead() throws Exception {
        DnsSettings dns = load("watcher-dns-cloudflare.yaml");

        assertThat(dns.proxied()).isTrue();
        assertThat(dns.adopt()).isTrue();
        assertThat(dns.interval()).isEqualTo(Duration.ofSeconds(30));
        assertThat(((AddressSource.Echo) dns.address()).services()).hasSize(3);
        assertThat(dns.withdrawal().onDrain()).isFalse();
        assertThat(dns.withdrawal().deadPeersAfter()).contains(Duration.ofMinutes(10));
        assertThat(dns.withdrawal().edge().orElseThrow().host()).contains("www.bolabaden.org");
        assertThat(((DnsSettings.Cloudflare) dns.provider()).tokenFile())
                .contains(directory.resolve("secrets/cloudflare"));
    }

    @Test
    void aFleetThatWouldLeaveADeadNodeInDnsIsToldTheLinesThatEndThat() throws Exception {
        String watcher = "node: a\ndns:\n  provider: cloudflare\n  names: [a.example.org]\n  address: 203.0.113.5\n";
        String two = "version: 1\nnodes:\n  a: {address: 10.8.0.1}\n  b: {address: 10.8.0.2}\n";
        String three = two + "  c: {address: 10.8.0.3}\n";
        assertThat(remedy(watcher, two)).singleElement().asString().startsWith("dns.withdraw_on.unhealthy_edge: ");

        List<String> lines = remedy(watcher, three).stream()
                .map(warning -> warning.replaceFirst(".*add '([^']+)' below 'dns:'.*", "  $1\n"))
                .toList();

        assertThat(lines).hasSize(2);
        assertThat(remedy(watcher + String.join("", lines), three)).isEmpty();
    }

    @Test
    void aHostOrAStatusNeedsAUrlToAsk() throws Exception {
        ConfigurationFiles files = new ConfigurationFiles(directory, Map.of());
        files.with("services.yaml", "version: 1")
                .with(
                        "watcher.yaml",
                        "dns: {provider: cloudflare, names: [a.example.org], address: 203.0.113.5, withdraw_on: {unhealthy_edge: {host: a.example.org}}}");

        assertThat(files.lint()).singleElement().asString().contains("'check' is missing");
    }

    @Test
    void settingsThatTheProviderWouldRefuseGetAWarning() throws Exception {
        assertThat(remedy("dns: {provider: cloudflare, names: [a.example.org], address: 203.0.113.5, ttl: 30s}"))
                .containsExactly(
                        "dns.ttl: is below Cloudflare's minimum outside Enterprise plans; expected 1m or more");
        assertThat(remedy("node: " + "n".repeat(60) + "." + "n".repeat(20)
                        + "\ndns: {provider: cloudflare, names: [a.example.org], address: 203.0.113.5}"))
                .containsExactly(
                        "node: is too long for the comment that marks a record at Cloudflare; expected at most 78"
                                + " characters");
        assertThat(remedy("dns: {provider: cloudflare, names: [a.example.org], address: 203.0.113.5,"
                        + " api_url: \"http://10.8.0.1/\"}"))
                .containsExactly("dns.api_url: is not https, so the token is sent unencrypted; expected https://");
        assertThat(remedy(
                        "dns: {provider: rfc2136, server: \"127.0.0.1:53\", zone: example.org, names: [a.example.org],"
                                + " address: 203.0.113.5}"))
                .containsExactly("dns.key_file: is not set, so updates are not signed; expected the zone's TSIG key");
    }
}
