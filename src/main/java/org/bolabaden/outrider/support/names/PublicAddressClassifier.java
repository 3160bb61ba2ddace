package org.bolabaden.outrider.support.names;

import java.net.Inet4Address;
import java.net.InetAddress;

/** Tells addresses that the internet routes from all others. */
public final class PublicAddressClassifier {
    private PublicAddressClassifier() {}

    /**
     * Returns whether clients on the internet can reach the address: it is in no private, shared, local or reserved
     * range.
     */
    public static boolean isPublic(InetAddress address) {
        byte[] bytes = address.getAddress();
        int first = bytes[0] & 0xff;
        int second = bytes[1] & 0xff;
        if (address instanceof Inet4Address) {
            boolean shared = first == 100 && second >= 64 && second < 128;
            boolean benchmark = first == 198 && (second == 18 || second == 19);
            return first != 0
                    && first < 224
                    && !shared
                    && !benchmark
                    && !address.isLoopbackAddress()
                    && !address.isLinkLocalAddress()
                    && !address.isSiteLocalAddress();
        }
        // Only 2000::/3 is assigned for global unicast.
        return first >> 5 == 1;
    }
}
