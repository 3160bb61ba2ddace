package org.bolabaden.outrider.cli.reference;

import java.util.Map;
import org.bolabaden.outrider.cli.command.JsonOutputBaseCommand;
import org.bolabaden.outrider.support.observe.Version;
import org.bolabaden.outrider.support.process.NativeImageDetector;
import picocli.CommandLine.Command;
import picocli.CommandLine.IVersionProvider;

/** {@code outrider version} prints the version and the runtime. */
@Command(name = "version", description = "Prints the version, and whether it runs natively or on Java.")
public final class VersionCommand extends JsonOutputBaseCommand {
    @Override
    public Integer call() {
        return tell(Map.of("version", Version.number(), "runtime", runtime()), true, terminal -> terminal.say(text()));
    }

    static String text() {
        return "outrider " + Version.number() + " (" + runtime() + ")";
    }

    private static String runtime() {
        return NativeImageDetector.IS_NATIVE
                ? "native"
                : "JVM " + Runtime.version().feature();
    }

    /** Supplies the text of {@code --version}. */
    public static final class Provider implements IVersionProvider {
        @Override
        public String[] getVersion() {
            return new String[] {text()};
        }
    }
}
