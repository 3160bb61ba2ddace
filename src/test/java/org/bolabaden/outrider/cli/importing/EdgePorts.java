package org.bolabaden.outrider.cli.importing;

import org.bolabaden.outrider.endtoend.rig.Answer;
import org.bolabaden.outrider.endtoend.rig.LoopbackNetwork;
import org.bolabaden.outrider.endtoend.rig.Visit;
import org.bolabaden.outrider.endtoend.rig.Visitor;
import org.bolabaden.outrider.support.process.FreePorts;

/** The ports of loopback that stand for a proxy's ports 80 and 443. */
record EdgePorts(int plain, int secure) {
    static EdgePorts free() {
        return new EdgePorts(FreePorts.next(), FreePorts.next());
    }

    /** Sends the request to the port of its scheme. Its Host header has no port, unless the request sets one. */
    Answer ask(Visitor client, Visit visit) {
        return askAt(visit.tls() ? secure : plain, client, visit);
    }

    /** The same at any port. */
    static Answer askAt(int port, Visitor client, Visit visit) {
        Visit named = visit.with("Host", visit.headers().getOrDefault("Host", visit.host()));
        return client.askAt(
                LoopbackNetwork.ADDRESS,
                new Visit(named.method(), named.tls(), named.host(), port, named.path(), named.headers()));
    }
}
