package org.bolabaden.outrider.support.process;

/** Tells whether this program runs as the native executable or on a JVM. */
public final class NativeImageDetector {
    /**
     * True in the native executable. It is fixed at build time, so the code for the JVM is left out of the executable.
     */
    public static final boolean IS_NATIVE = System.getProperty("org.graalvm.nativeimage.imagecode") != null;

    private NativeImageDetector() {}
}
