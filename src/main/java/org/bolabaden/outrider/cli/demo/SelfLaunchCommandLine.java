package org.bolabaden.outrider.cli.demo;

import java.util.ArrayList;
import java.util.List;
import org.bolabaden.outrider.support.process.NativeImageDetector;

/** How this very program is started again with other arguments: the executable, or java with the same options. */
final class SelfLaunchCommandLine {
    private SelfLaunchCommandLine() {}

    static List<String> with(String... arguments) {
        ProcessHandle.Info self = ProcessHandle.current().info();
        List<String> command = new ArrayList<>();
        command.add(self.command().orElseThrow());
        if (!NativeImageDetector.IS_NATIVE) {
            List<String> given = List.of(self.arguments().orElse(new String[0]));
            int jar = given.indexOf("-jar");
            if (jar < 0) {
                throw new IllegalStateException("started without -jar: use ./outrider demo");
            }
            command.addAll(given.subList(0, jar + 2));
        }
        command.addAll(List.of(arguments));
        return command;
    }
}
