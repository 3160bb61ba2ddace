package org.bolabaden.outrider.core.config.load.warnings;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.bolabaden.outrider.core.config.Backend;
import org.bolabaden.outrider.core.config.LocalHostnameReader;
import org.bolabaden.outrider.core.config.PeerList;
import org.bolabaden.outrider.core.config.load.ConfigurationFiles;
import org.bolabaden.outrider.core.config.values.NodeName;
import org.bolabaden.outrider.core.config.yaml.ConfigurationException;
import org.bolabaden.outrider.support.names.Endpoint;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Which backends run on this node, by whatever name it goes. */
class OwnNodeTest {
    private static final String BOTH = "[{host: node1.example.org, port: 80}, {host: node2.example.org, port: 80}]";

    @TempDir
    Path directory;

    private ConfigurationFiles files(String node, String backends, String... nodes) {
        return new ConfigurationFiles(directory)
                .with("watcher.yaml", node.isEmpty() ? "{}" : "node: '" + node + "'")
                .with(
                        "services.yaml",
                        "version: 1",
                        "nodes: {" + String.join(", ", nodes) + "}",
                        "http: {app.example.org: {backends: " + backends + "}}");
    }

    private List<String> local(String node, String backends, String... nodes) throws ConfigurationException {
        return files(node, backends, nodes).service("app.example.org").backends().stream()
                .filter(Backend::local)
                .map(backend -> backend.id().endpoint() + " on " + backend.node())
                .toList();
    }

    private List<String> remedy(String node, String backends, String... nodes) throws ConfigurationException {
        ConfigurationFiles files = files(node, backends, nodes);
        return NodeNameWarnings.of(files.read().settings(), files.registry());
    }

    @Test
    void aShortHostNameIsTheFullNameInTheRegistry() throws ConfigurationException {
        assertThat(local("node1", BOTH)).containsExactly("node1.example.org:80 on node1.example.org");
        assertThat(local("node1", BOTH, "node1.example.org: {}"))
                .containsExactly("node1.example.org:80 on node1.example.org");
        assertThat(local("NODE1", BOTH)).hasSize(1);
    }

    @Test
    void whereAServerListensForAllIsThisMachine() throws ConfigurationException {
        ConfigurationFiles files = files("node1", "[{host: 0.0.0.0, port: 80}, {host: '::', port: 80}]");
        assertThat(files.service("app.example.org").backends())
                .allMatch(Backend::local)
                .extracting(Backend::address)
                .containsExactly(new Endpoint("127.0.0.1", 80), new Endpoint("::1", 80));
    }

    @Test
    void twoNodesOfOneAddressAreToldWhereTheirBackendsAreOne() throws ConfigurationException {
        String[] copied = {"node1.example.org: {address: 10.8.0.1}", "node2.example.org: {address: 10.8.0.1}"};
        assertThat(remedy("node1", BOTH, copied))
                .singleElement()
                .asString()
                .startsWith("nodes: 'node1.example.org' and 'node2.example.org' have the same address");
        String behindOneRouter = "[{host: node1.example.org, port: 80}, {host: node2.example.org, port: 81}]";
        assertThat(remedy("node1", behindOneRouter, copied)).isEmpty();
    }

    @Test
    void aShortNameInTheRegistryIsTheFullNameOfThisNode() throws ConfigurationException {
        String inShort = "[{host: node1, port: 80}, {host: node2, port: 80}]";
        assertThat(local("node1.example.org", inShort)).containsExactly("node1:80 on node1.example.org");
        assertThat(local(
                        "node1.example.org",
                        inShort,
                        "node1.example.org: {address: 10.8.0.1}",
                        "node2.example.org: {}"))
                .containsExactly("node1:80 on node1.example.org");
    }

    @Test
    void aShortNameThatCouldMeanTwoNodesMeansNeither() throws ConfigurationException {
        String two = "[{host: node1.example.org, port: 80}, {host: node1.example.net, port: 80}]";
        assertThat(local("node1", two)).isEmpty();
        assertThat(remedy("node1", two))
                .hasSize(2)
                .allMatch(line -> line.contains("is treated as a different node from 'node1'"));
    }

    @Test
    void theAddressesOfThisMachineAreThisNodeUnlessAnEntryHasThem() throws ConfigurationException {
        String loopback = "[{host: 127.0.0.1, port: 80}, {host: '::1', port: 80}, {host: 127.0.0.2, port: 80}]";
        assertThat(local("node1", loopback)).contains("127.0.0.1:80 on node1").doesNotContain("127.0.0.2:80 on node1");
        assertThat(local("node1", loopback, "node1: {address: 127.0.0.2}", "node2: {address: 127.0.0.1}"))
                .contains("127.0.0.2:80 on node1")
                .doesNotContain("127.0.0.1:80 on node1");
    }

    @Test
    void aNodeIsNotItsOwnPeerWhenItsHostNameIsShort() throws ConfigurationException {
        ConfigurationFiles files = files("node1", BOTH, "node1.example.org: {}", "node2.example.org: {}");
        assertThat(PeerList.of(files.read().settings(), files.registry()))
                .isEqualTo(Map.of(new NodeName("node2.example.org"), URI.create("http://node2.example.org:9180")));
    }

    @Test
    void aRegistryWithNothingOnThisNodeIsAWarningUntilSomebodySaysWhoThisNodeIs() throws ConfigurationException {
        assertThat(remedy("", BOTH))
                .singleElement()
                .asString()
                .startsWith("node: no backend is local")
                .contains("node1.example.org, node2.example.org");
        assertThat(remedy("edge.example.org", BOTH)).isEmpty();
        assertThat(remedy("", BOTH, LocalHostnameReader.read() + ": {}")).isEmpty();
    }

    @Test
    void aHostThatIsNearlyANodesNameIsAWarning() throws ConfigurationException {
        for (String misspelt :
                List.of("nod1.example.org", "ndoe1.example.org", "node1.exmple.org", "node1.example.com")) {
            String backends = "[{host: " + misspelt + ", port: 80}, {host: node2.example.org, port: 80}]";
            assertThat(remedy("node1.example.org", backends))
                    .containsExactly("backends: the host '" + misspelt
                            + "' is treated as a different node from 'node1.example.org'; write 'node1.example.org'"
                            + " if they are the same");
        }
        assertThat(remedy("node-a.example.org", "[{host: node-b.example.org, port: 80}, {host: web, port: 80}]"))
                .isEmpty();
    }
}
