package org.bolabaden.outrider.damage.sites;

import java.util.List;
import org.bolabaden.outrider.endtoend.rig.ClientRequest;

/**
 * A name with its containers.
 *
 * @param page a request that the healthy site answers with 200
 */
record Site(ClientRequest page, List<Copy> copies) {
    String host() {
        return page.host();
    }

    ClientRequest at(String path) {
        return ClientRequest.of("https://" + host() + path).loggedIn();
    }
}
