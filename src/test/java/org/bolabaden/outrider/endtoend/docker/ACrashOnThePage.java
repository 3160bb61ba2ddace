package org.bolabaden.outrider.endtoend.docker;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import org.bolabaden.outrider.blackbox.Chromium;
import org.bolabaden.outrider.blackbox.PageReader;
import org.bolabaden.outrider.endtoend.rig.ForwardedPort;
import org.bolabaden.outrider.endtoend.rig.NamespaceSockets;
import org.bolabaden.outrider.endtoend.rig.NodeOutrider;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;

/** The status page of the two hosts of docs/get-started.md, in a browser, when one of a site's two containers crashes. */
@Order(0)
class ACrashOnThePage {
    private static final String COPY = "#matrix [aria-label^='wiki.example.org on node2']";

    @Test
    void thePageOfTheOtherNodeNamesTheSiteTheNodeTheCauseAndTheFixAsStatusDoes() throws IOException {
        try (TwoNodes nodes = new TwoNodes()) {
            nodes.install("");
            for (DockerHost node : nodes.both) {
                // Without a restart policy the crash lasts until the test ends it.
                nodes.save(node, "wiki", Reader.pooledSite().replace("    restart: always\n", ""));
                nodes.compose(node, "wiki", "up -d");
            }
            String token = Files.readString(nodes.hosts.settings(nodes.first).resolve("secrets/status_token"))
                    .strip();
            try (NamespaceSockets sockets =
                            new NamespaceSockets(nodes.hosts.network().file(DockerHosts.CLIENT));
                    ForwardedPort page = new ForwardedPort(
                            sockets, new InetSocketAddress(nodes.first.address(), NodeOutrider.API_PORT));
                    Chromium chromium = new Chromium()) {
                crashAndRepair(nodes, PageReader.withToken(chromium, page.port(), token));
            }
        }
    }

    private static void crashAndRepair(TwoNodes nodes, PageReader reader) {
        nodes.awaitWords(nodes.first, "outrider status", "All is well");
        reader.reads(COPY, "serves its node").awaits("All is well");

        nodes.second.sh("kill -9 $(docker inspect -f '{{.State.Pid}}' wiki-wiki-1)");

        for (String words :
                new String[] {"wiki.example.org", "node2", "wiki-wiki-1 exited with code 137", "docker logs"}) {
            reader.reads("#troubles", words);
            nodes.awaitWords(nodes.first, "outrider status", words);
        }
        reader.reads(COPY, "✕ crashed").lacks("#headline", "All is well");
        assertThat(nodes.hosts.get(nodes.second, "wiki.example.org")).startsWith("200");

        nodes.compose(nodes.second, "wiki", "start");

        reader.awaits("All is well").reads(COPY, "serves its node");
    }
}
