package org.bolabaden.outrider.support.observe;

import java.io.IOException;
import java.io.InputStream;
import java.util.Properties;

/** This program's version. */
public final class Version {
    // Each probe sends the version, and would otherwise read the resource.
    private static final String NUMBER = read();

    private Version() {}

    /** Returns the version that the build recorded. */
    public static String number() {
        return NUMBER;
    }

    private static String read() {
        try (InputStream in = Version.class.getResourceAsStream("/outrider-version.properties")) {
            Properties properties = new Properties();
            if (in != null) {
                properties.load(in);
            }
            return properties.getProperty("version", "unknown");
        } catch (IOException unreadable) {
            return "unknown";
        }
    }

    /**
     * Returns the User-Agent of probes and health checks. Statistics and bot filters go by the words in parentheses.
     */
    public static String userAgent() {
        return "outrider/" + number() + " (monitor; bot)";
    }
}
