package org.bolabaden.outrider.core.config;

import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import org.bolabaden.outrider.core.config.values.NodeName;
import org.bolabaden.outrider.support.names.HostName;

/** The machine's host name. */
public final class LocalHostnameReader {
    private static final Path KERNEL = Path.of("/proc/sys/kernel/hostname");

    private LocalHostnameReader() {}

    /**
     * Reads the host name from the kernel, because the JDK's method may wait for a name server. The last resort is
     * {@code localhost}.
     */
    public static NodeName read() {
        String name = fromKernel();
        return new NodeName(HostName.isValid(name) ? name : "localhost");
    }

    private static String fromKernel() {
        try {
            return Files.readString(KERNEL).strip();
        } catch (IOException notLinux) {
            return fromResolver();
        }
    }

    private static String fromResolver() {
        try {
            return InetAddress.getLocalHost().getHostName();
        } catch (IOException unknown) {
            return "localhost";
        }
    }
}
