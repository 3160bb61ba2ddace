package org.bolabaden.outrider.cli.importing;

import org.bolabaden.outrider.endtoend.rig.ClientRequest;
import org.bolabaden.outrider.endtoend.rig.ClientResponse;
import org.bolabaden.outrider.endtoend.rig.FleetClient;
import org.bolabaden.outrider.endtoend.rig.LoopbackNetwork;
import org.bolabaden.outrider.support.process.FreePorts;

/** The ports of loopback that stand for a proxy's ports 80 and 443. */
record EdgePorts(int plain, int secure) {
    static EdgePorts free() {
        return new EdgePorts(FreePorts.next(), FreePorts.next());
    }

    /** Sends the request to the port of its scheme. Its Host header has no port, unless the request sets one. */
    ClientResponse ask(FleetClient client, ClientRequest request) {
        return askAt(request.tls() ? secure : plain, client, request);
    }

    /** The same at any port. */
    static ClientResponse askAt(int port, FleetClient client, ClientRequest request) {
        ClientRequest named = request.with("Host", request.headers().getOrDefault("Host", request.host()));
        return client.askAt(
                LoopbackNetwork.ADDRESS,
                new ClientRequest(named.method(), named.tls(), named.host(), port, named.path(), named.headers()));
    }
}
