package org.bolabaden.outrider.support.tls;

import io.vertx.core.Vertx;
import io.vertx.core.net.PemKeyCertOptions;
import io.vertx.core.net.PemTrustOptions;
import java.nio.file.Path;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.TrustManagerFactory;

/**
 * PEM files for Vert.x' clients. Vert.x reads a file whole, even a device or a disk image, so these options look at its
 * size first.
 */
public final class VertxPemFiles {
    private VertxPemFiles() {}

    static PemTrustOptions cas(Path file) {
        return new PemTrustOptions() {
            @Override
            public TrustManagerFactory getTrustManagerFactory(Vertx vertx) throws Exception {
                PemFiles.requirePlain(PemFiles.Purpose.AUTHORITIES, file);
                return super.getTrustManagerFactory(vertx);
            }

            @Override
            public PemTrustOptions copy() {
                return cas(file);
            }
        }.addCertPath(file.toString());
    }

    /** Returns the options with which a client presents this certificate. */
    public static PemKeyCertOptions credentials(HealthCheckTlsSettings.Credentials files) {
        return new PemKeyCertOptions() {
            @Override
            public KeyManagerFactory getKeyManagerFactory(Vertx vertx) throws Exception {
                PemFiles.requirePlain(PemFiles.Purpose.CREDENTIALS, files.certificate());
                PemFiles.requirePlain(PemFiles.Purpose.CREDENTIALS, files.key());
                return super.getKeyManagerFactory(vertx);
            }

            @Override
            public PemKeyCertOptions copy() {
                return credentials(files);
            }
        }.addCertPath(files.certificate().toString()).addKeyPath(files.key().toString());
    }
}
