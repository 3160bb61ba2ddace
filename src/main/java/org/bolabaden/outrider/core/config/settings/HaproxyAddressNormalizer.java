package org.bolabaden.outrider.core.config.settings;

import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.bolabaden.outrider.support.names.HostName;

/**
 * Normalises addresses as HAProxy and other programs write them, such as {@code unix@/run/haproxy/admin.sock} or
 * {@code tcp://10.8.0.1:9999}, to a path or to {@code host:port}.
 */
public final class HaproxyAddressNormalizer {
    private static final Pattern PATH = Pattern.compile("(?:unix@|unix://(?=/)|unix:(?=/))(.+)");
    private static final Pattern NETWORK = Pattern.compile("(?:(ipv4|ipv6|tcp|tcp4|tcp6)@|tcp://)(.+)");
    private static final Pattern BARE_IPV6 = Pattern.compile("([0-9A-Fa-f:.]*:[0-9A-Fa-f:.]*):([0-9]{1,5})");

    private HaproxyAddressNormalizer() {}

    /** Normalises the address of a socket to connect to. Text in an unknown form is returned unchanged. */
    public static String socket(String text) {
        Matcher path = PATH.matcher(text);
        if (path.matches()) {
            return path.group(1);
        }
        Matcher network = NETWORK.matcher(text);
        return network.matches() ? bracketed(network.group(2)) : text;
    }

    /** Normalises a bind address. An address family without an address means all addresses of that family. */
    public static String bind(String text) {
        Matcher network = NETWORK.matcher(text);
        if (!network.matches()) {
            return bracketed(text);
        }
        String family = String.valueOf(network.group(1));
        String rest = bracketed(network.group(2));
        if (!rest.startsWith(":") && !rest.startsWith("*:")) {
            return rest;
        }
        String port = rest.substring(rest.indexOf(':'));
        return family.endsWith("6") ? "[::]" + port : family.endsWith("4") ? "*" + port : rest;
    }

    /** Puts a bare IPv6 address in brackets. As in HAProxy, the part after the last colon is the port. */
    private static String bracketed(String text) {
        Matcher bare = BARE_IPV6.matcher(text);
        return bare.matches() && HostName.isIpv6(bare.group(1)) ? "[" + bare.group(1) + "]:" + bare.group(2) : text;
    }
}
