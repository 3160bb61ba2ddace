package org.bolabaden.outrider.damage.sites;

import java.util.List;
import org.bolabaden.outrider.endtoend.rig.Visit;

/**
 * A name with its containers.
 *
 * @param page a request that the healthy site answers with 200
 */
record Site(Visit page, List<Copy> copies) {
    String host() {
        return page.host();
    }

    Visit at(String path) {
        return Visit.of("https://" + host() + path).loggedIn();
    }
}
