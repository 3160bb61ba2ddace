package org.bolabaden.outrider.support.process;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Tells a restart of the host from one of Outrider, without a clock. */
public final class BootId {

    private BootId() {}

    /** Returns a text that the kernel chooses anew at each boot; empty if it is hidden. */
    public static String read() {
        try {
            return String.join("", Files.readAllLines(Path.of("/proc/sys/kernel/random/boot_id")));
        } catch (IOException hidden) {
            return "";
        }
    }
}
