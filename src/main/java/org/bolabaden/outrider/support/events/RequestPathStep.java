package org.bolabaden.outrider.support.events;

import com.fasterxml.jackson.annotation.JsonValue;
import org.bolabaden.outrider.support.observe.LowerCaseEnum;

/** The steps that a client's request takes, in their order. The cause for a name is the first step that fails. */
public enum RequestPathStep implements LowerCaseEnum {
    /** The name leads to an address. */
    DNS,
    /** The proxy shows a certificate that browsers accept. */
    CERTIFICATE,
    /** The proxy of the client's node has a router for the name. */
    ROUTER,
    /** The client's node reaches the node that has the container. */
    HOP,
    /** Traefik on that node has a router for the container. */
    OWNER_ROUTER,
    /** The container, or a backend of services.yaml, answers. */
    CONTAINER;

    @JsonValue
    @Override
    public String word() {
        return LowerCaseEnum.super.word();
    }
}
