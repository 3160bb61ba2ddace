package org.bolabaden.outrider.oracle.exposure;

import org.bolabaden.outrider.endtoend.rig.ClientRequest;
import org.bolabaden.outrider.endtoend.rig.Source;

/** Who sends a request. */
enum Client {
    STRANGER(Source.STRANGER.address()),
    /** A stranger whose headers name a private address, and claim that a node has passed him on. */
    LIAR(Source.STRANGER.address()),
    /** On the internet, with the password and a session. */
    TRAVELLER(Source.STRANGER.address()),
    /** A traveller behind a TCP load balancer, whose private address is in no allowlist. */
    BALANCED("172.16.7.1"),
    /** In the private network, without a login. */
    GUEST(Source.LAN.address()),
    /** In the private network, with the password and a session. Every middleware lets him in. */
    OWNER(Source.LAN.address());

    private final String address;

    Client(String address) {
        this.address = address;
    }

    String address() {
        return address;
    }

    boolean isPrivate() {
        return this == GUEST || this == OWNER;
    }

    boolean isLoggedIn() {
        return this == TRAVELLER || this == BALANCED || this == OWNER;
    }

    ClientRequest request(String host, String path) {
        ClientRequest request = ClientRequest.of("https://" + host + path);
        if (this == LIAR) {
            return request.with("X-Forwarded-For", Source.LAN.address())
                    .with("X-Real-Ip", Source.LAN.address())
                    .with("X-Outrider-Hop", "1")
                    .with("X-Outrider-For", host)
                    .with("X-Outrider-List", "private");
        }
        return isLoggedIn() ? request.loggedIn() : request;
    }
}
