package org.bolabaden.outrider.core.plan;

import java.util.Map;
import org.bolabaden.outrider.core.config.Backend;
import org.bolabaden.outrider.core.config.Service;
import org.bolabaden.outrider.core.health.verdicts.BackendVerdict;

/** A name whose connections are passed through without ending TLS, in the form of a service that no proxy gets. */
public interface PassedSite {
    /** One node's container for the name. */
    interface Copy {
        BackendVerdict.Status status();

        boolean drained();

        /** Returns true if this node sends it the connections. */
        boolean chosen();

        /** Returns true if this node's connections for the name reach this copy. */
        boolean serves();

        /** Returns the reason for its status. */
        String why();
    }

    Service service();

    String host();

    int port();

    /** Returns each backend with the state of its copy. */
    Map<Backend, ? extends Copy> byBackend();

    /** Returns true if the text is the service's name, its host, or its host and port. */
    boolean isCalled(String text);
}
