package org.bolabaden.outrider.report.frontdoor;

/** Says what to do about a request that was not answered well. It guesses no cause. */
final class VisitRemedies {

    private VisitRemedies() {}

    static String ofFailure(Way way) {
        if (way.is(Way.Trait.HAND_WRITTEN)) {
            return "HAProxy served this before, so look at the last change of haproxy.cfg, and at the servers' logs. If the service has moved"
                    + " on purpose, its next client ends this.";
        }
        return "Read the logs of " + way.proxy() + " and of the application, and test each address on the way from "
                + way.proxy() + "'s network.";
    }

    static String toVerify(Way way, VisitAnswer answer) {
        if (answer.hadNoConnection()) {
            return "If " + way.proxy()
                    + " listens there in a network of its own, run Outrider in that network, as with 'network_mode: host' for both.";
        }
        if (way.known().host().isEmpty()) {
            return "Connect with the service's own client, and read the server's log if that fails too.";
        }
        if (way.is(Way.Trait.HAND_WRITTEN)) {
            return "The next visitor verifies it. So does 'hosts: [NAME]' in services.yaml, with the name that visitors ask for.";
        }
        return "If visitors get this too, read the application's log. Otherwise name a page that works, by 'check: {path: /PAGE}' for this"
                + " host in services.yaml.";
    }
}
