package org.bolabaden.outrider.blackbox;

import com.amazon.corretto.crypto.provider.AmazonCorrettoCryptoProvider;
import java.net.URISyntaxException;
import java.nio.file.Path;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/**
 * Lets the clients of black-box tests verify signatures by native code. The JDK takes 4 ms for one of P-256, which is
 * most of a handshake. Unit tests keep the JDK's providers, because Outrider's own code runs in their process. Where
 * the library cannot be loaded, the JDK does the work.
 */
public final class NativeCrypto implements BeforeAllCallback {
    @Override
    public void beforeAll(ExtensionContext context) {
        if (System.getProperty("outrider.artefact") != null) {
            AmazonCorrettoCryptoProvider.install();
        }
    }

    /** The library, for the class path of a client that is a program of its own. */
    public static Path jar() {
        try {
            return Path.of(AmazonCorrettoCryptoProvider.class
                    .getProtectionDomain()
                    .getCodeSource()
                    .getLocation()
                    .toURI());
        } catch (URISyntaxException impossible) {
            throw new AssertionError(impossible);
        }
    }
}
