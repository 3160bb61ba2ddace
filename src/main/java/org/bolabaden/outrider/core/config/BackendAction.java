package org.bolabaden.outrider.core.config;

import org.bolabaden.outrider.support.observe.LowerCaseEnum;

/**
 * What Outrider may do of its own accord to a backend of a hand-written haproxy.cfg. The names are keys of
 * services.yaml.
 */
public enum BackendAction implements LowerCaseEnum {
    /** Mark a failed server down before HAProxy's own health check does. */
    MARK_DOWN("early mark-down"),
    /** Lower the weight of a slow or failing server. */
    WEIGHTS("weights"),
    /** Take out a server that passes its health check and fails its clients' requests. */
    EJECT("ejection");

    private final String noun;

    BackendAction(String noun) {
        this.noun = noun;
    }

    /** Returns the action's name in a sentence. */
    public String noun() {
        return noun;
    }
}
