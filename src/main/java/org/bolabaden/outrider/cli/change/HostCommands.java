package org.bolabaden.outrider.cli.change;

import java.io.IOException;
import org.bolabaden.outrider.features.fleet.docker.ContainerRun;

/** What a redeploy has done where Docker's command is. The output goes to the terminal alone, since it may have secrets. */
interface HostCommands {

    /** Runs the user's command, and returns its exit code. */
    int runCommand() throws IOException, InterruptedException;

    /** Prints the container's last log lines. */
    void printLog(ContainerRun container) throws IOException, InterruptedException;

    /** Runs the container's own health check once, as Docker would. */
    boolean passesHealthCheck(ContainerRun container) throws InterruptedException;
}
