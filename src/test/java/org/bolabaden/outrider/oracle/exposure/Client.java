package org.bolabaden.outrider.oracle.exposure;

import org.bolabaden.outrider.endtoend.rig.ClientRequest;
import org.bolabaden.outrider.endtoend.rig.Source;

/** Who sends a request. */
enum Client {
    STRANGER(Source.STRANGER),
    /** A stranger whose headers name a private address, and claim that a node has passed him on. */
    LIAR(Source.STRANGER),
    /** On the internet, with the password and a session. */
    TRAVELLER(Source.STRANGER),
    /** In the private network, without a login. */
    GUEST(Source.LAN),
    /** In the private network, with the password and a session. Every middleware lets him in. */
    OWNER(Source.LAN);

    private final Source source;

    Client(Source source) {
        this.source = source;
    }

    Source source() {
        return source;
    }

    boolean isPrivate() {
        return source == Source.LAN;
    }

    boolean isLoggedIn() {
        return this == TRAVELLER || this == OWNER;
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
