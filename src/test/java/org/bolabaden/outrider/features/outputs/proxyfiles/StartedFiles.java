package org.bolabaden.outrider.features.outputs.proxyfiles;

/** One running writer of the proxies' files, for the tests that only hand it files. */
public final class StartedFiles {

    public static final ProxyFileWriter WRITER = new ProxyFileWriter(event -> {});

    static {
        WRITER.start();
    }

    private StartedFiles() {}
}
