package org.bolabaden.outrider.support.names;

import java.security.Security;

/**
 * Turns off the JDK's own name cache, which would keep a moved container's address for 30 s, and "no such name" for 10
 * s. {@link HostResolver} and the checks have their own caches.
 */
public final class JdkDnsCacheDisabler {
    private JdkDnsCacheDisabler() {}

    /**
     * Switches the JDK's name cache off. The program must do this first, because the JDK reads these settings once, at
     * the first look-up. In the native executable that is at run time too, since the build initialises
     * {@code sun.net.InetAddressCachePolicy} there.
     *
     * @param machineName this machine's host name, found without a name server
     */
    public static void switchOff(String machineName) {
        // Setting a security property is logged, and the log needs this machine's name. Without this property it would
        // look the name up before the second setting below is made, and wait many seconds if a name server is down.
        System.setProperty("jboss.qualified.host.name", machineName);
        Security.setProperty("networkaddress.cache.ttl", "0");
        Security.setProperty("networkaddress.cache.negative.ttl", "0");
    }
}
