package org.bolabaden.outrider.features.fleet.ownership;

import static org.assertj.core.api.Assertions.assertThat;
import static org.bolabaden.outrider.features.fleet.ownership.Claims.ALDER;
import static org.bolabaden.outrider.features.fleet.ownership.Claims.BIRCH;
import static org.bolabaden.outrider.features.fleet.ownership.Claims.CEDAR;
import static org.bolabaden.outrider.features.fleet.ownership.Claims.SHOP;
import static org.bolabaden.outrider.features.fleet.ownership.Claims.of;

import java.nio.file.Path;
import java.util.List;
import org.bolabaden.outrider.core.config.load.ConfigurationDirectory;
import org.bolabaden.outrider.core.config.load.ConfigurationFiles;
import org.bolabaden.outrider.core.config.yaml.ConfigurationException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Which hosts services.yaml forbids to a node's labels, and what the operator is told. */
class HostNameOwnershipRulesFilesTest {
    @TempDir
    Path directory;

    private HostNameOwnershipRules owners(String services) throws ConfigurationException {
        ConfigurationDirectory configDirectory = new ConfigurationFiles(directory)
                .with("watcher.yaml", "node: alder", "discovery: {}")
                .with(
                        "services.yaml",
                        "version: 1",
                        "nodes: {alder: {address: 10.8.0.1}, birch: {address: 10.8.0.2}, cedar: {address: 10.8.0.3}}",
                        services)
                .read();
        return new HostNameOwnershipRules(configDirectory.registry(configDirectory.settings()), AbsentNodes.ALL_ALIVE);
    }

    @Test
    void aServiceWithBackendsHasItsHostWhateverLabelsSay() throws Exception {
        HostNameOwnershipRules owners = owners("http: {shop.example.org: {backends: ['cedar:8080']}}");
        RouteClaim blog = of(BIRCH, "blog", 1).host("blog.example.org").build();

        HostNameOwnership ownership = owners.of(List.of(of(BIRCH, "shop", 1).build(), blog));

        assertThat(ownership.served()).containsExactly(List.of(blog));
        assertThat(ownership.refused())
                .extracting(RejectedHostNameClaim::kind)
                .containsExactly(RejectedHostNameClaim.Kind.WRITTEN);
    }

    @Test
    void aHostThatDiscoveryExcludesIsForbiddenToEveryNode() throws Exception {
        HostNameOwnershipRules owners = owners("discovery: {names: ['!shop.example.org']}");

        assertThat(owners.whyNot(SHOP, BIRCH))
                .hasValue("services.yaml does not allow container labels to define shop.example.org"
                        + ": the name is already under http:, or discovery.names excludes it");
        assertThat(owners.whyNot("blog.example.org", BIRCH)).isEmpty();
    }

    @Test
    void aNodeThatIsNotListedIsToldWhichNodesAre() {
        HostNameOwnershipRules owners =
                new HostNameOwnershipRules(Claims.registry(ALDER, CEDAR), AbsentNodes.ALL_ALIVE);

        assertThat(owners.whyNot(SHOP, BIRCH).orElseThrow())
                .startsWith("services.yaml gives shop.example.org to alder, cedar; stop the container on birch");
        assertThat(owners.whyNot(SHOP, CEDAR)).isEmpty();
    }
}
