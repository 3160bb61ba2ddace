package org.bolabaden.outrider.cli.demo;

import java.io.PrintWriter;
import java.time.LocalTime;
import java.time.ZoneId;

/**
 * Prints for the user of the demo. After the last line it prints nothing, so the end of the processes is not taken for
 * a failure.
 */
final class DemoOutput {
    private final PrintWriter out;
    private boolean ended;

    DemoOutput(PrintWriter out) {
        this.out = out;
    }

    synchronized void print(String text) {
        if (!ended) {
            out.println(text);
            out.flush();
        }
    }

    void printWithTime(String text) {
        print("%tT  %s".formatted(LocalTime.now(ZoneId.systemDefault()), text));
    }

    synchronized void printLast(String text) {
        print(text);
        ended = true;
    }
}
