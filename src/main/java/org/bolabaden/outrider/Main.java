package org.bolabaden.outrider;

import io.quarkus.runtime.annotations.QuarkusMain;
import org.bolabaden.outrider.cli.ArgumentEncodingFix;
import org.bolabaden.outrider.cli.CommandLineInterface;
import org.bolabaden.outrider.core.config.LocalHostnameReader;
import org.bolabaden.outrider.support.names.JdkDnsCacheDisabler;
import org.bolabaden.outrider.support.process.LibcMessages;
import org.bolabaden.outrider.support.tls.PemFiles;

/** The entry point of the program. */
@QuarkusMain
public final class Main {
    private Main() {}

    /** Runs one command and exits with its exit code. Without a command, it runs the sidecar. */
    public static void main(String... args) {
        LibcMessages.keepEnglish();
        JdkDnsCacheDisabler.switchOff(LocalHostnameReader.read().value());
        PemFiles.skipKeyDerivation();
        System.exit(CommandLineInterface.execute(ArgumentEncodingFix.asTyped(args)));
    }
}
