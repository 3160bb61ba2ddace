package org.bolabaden.outrider.core.health.probe;

import java.nio.file.Path;
import java.util.stream.Stream;

/** The JDK's keytool in this process: started as a program, it takes a second of a processor for each certificate. */
public final class Keytool {
    private Keytool() {}

    /** Puts a new pair of keys with a certificate into that file, which is made where there is none. */
    public static synchronized void makeKeys(Path store, String password, String alias, String... options)
            throws Exception {
        String[] common = {
            "-genkeypair",
            "-alias",
            alias,
            "-keyalg",
            "EC",
            "-groupname",
            "secp256r1",
            "-storetype",
            "PKCS12",
            "-storepass",
            password,
            "-keystore",
            store.toString()
        };
        // It ends the process when it refuses its arguments, and says why before.
        Class.forName("sun.security.tools.keytool.Main")
                .getMethod("main", String[].class)
                .invoke(null, (Object)
                        Stream.of(common, options).flatMap(Stream::of).toArray(String[]::new));
    }
}
