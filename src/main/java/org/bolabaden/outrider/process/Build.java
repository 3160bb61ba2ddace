package org.bolabaden.outrider.process;

/** Which of the two builds this is. */
public final class Build {
    /** Known while the native executable is built, so that it has no trace of what the JVM does otherwise. */
    public static final boolean IS_NATIVE = System.getProperty("org.graalvm.nativeimage.imagecode") != null;

    private Build() {}
}
