package org.bolabaden.outrider.support.events;

import org.bolabaden.outrider.support.observe.LowerCaseEnum;

/**
 * What a message reports beside the events of the log. A receiver selects these by their words, as it selects events.
 */
public enum AlertType implements LowerCaseEnum {
    /** A node, its proxy or its Outrider is down. */
    NODE_DOWN,
    /** A site or another service is down. */
    SITE_DOWN,
    /** Any other cause that the overview has. */
    FAULT,
    /** The previous process ended without being stopped. It has no end. */
    UNCLEAN_STOP
}
