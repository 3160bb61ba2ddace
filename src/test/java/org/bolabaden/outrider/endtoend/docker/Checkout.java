package org.bolabaden.outrider.endtoend.docker;

import java.nio.file.Path;
import org.bolabaden.outrider.blackbox.Debian;
import org.bolabaden.outrider.released.ReleasedProgram;

/** A clone of the last commit that all hosts see. It has the build under test, so that no host has to make one. */
record Checkout(Path directory, DockerHosts hosts) {

    static Checkout on(DockerHosts hosts) {
        Checkout checkout = new Checkout(hosts.directory().resolve("outrider"), hosts);
        Debian.succeed(60, "git", "clone", "-q", ".", checkout.directory().toString());
        checkout.give(builtToday());
        return checkout;
    }

    /**
     * Goes back to the last release, with its JVM build. The Dockerfiles stay today's, whose packages the hosts have without a
     * network.
     */
    void goBackToTheRelease() {
        hosts.expectOtherReleases();
        Debian.succeed(900, ".ci/released");
        git("rm", "-qr", ".");
        git("checkout", "-q", ReleasedProgram.COMMIT, "--", ".");
        git("checkout", "-q", "HEAD", "--", "src/main/docker");
        give(Debian.cache().resolve("released").resolve(ReleasedProgram.COMMIT).resolve("quarkus-app"));
    }

    /** Gives the host's images the tags that this checkout pins. */
    void nameImages(DockerHost host) {
        host.sh("""
                for image in $(sed -En 's,^ *image: (.*/(traefik|haproxy|redis):.*),\\1,p' %s/helm-free-deploy/compose.yaml); do
                    name=${image##*/}; docker tag "stand-in/${name%%%%:*}" "$image"
                done
                """.formatted(directory));
    }

    /** Returns to the commit and build under test, as {@code git pull} and a build would. */
    void pull() {
        git("reset", "-q", "--hard");
        give(builtToday());
    }

    private static Path builtToday() {
        return Nodes.JVM
                ? Path.of(System.getProperty("outrider.build.directory", "target"), "quarkus-app")
                : Debian.executable();
    }

    private void give(Path built) {
        Debian.succeed(
                30,
                "sh",
                "-c",
                "rm -rf \"$1\" && mkdir \"$1\" && cp -r \"$2\" \"$1\"",
                "-",
                directory.resolve("target").toString(),
                built.toString());
    }

    private void git(String... words) {
        Debian.succeed(60, "sh", "-c", "git -C \"$0\" " + String.join(" ", words), directory.toString());
    }
}
