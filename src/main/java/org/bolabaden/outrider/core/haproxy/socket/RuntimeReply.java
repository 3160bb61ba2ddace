package org.bolabaden.outrider.core.haproxy.socket;

/**
 * HAProxy's reply to one {@link RuntimeApiCommand}. There is no status code: the text decides.
 *
 * @param accepted whether HAProxy says that it carried the command out; only reading back proves it
 * @param text HAProxy's text without trailing line breaks; may be empty
 */
public record RuntimeReply(boolean accepted, String text) {}
