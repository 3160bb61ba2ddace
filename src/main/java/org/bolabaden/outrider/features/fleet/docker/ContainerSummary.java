package org.bolabaden.outrider.features.fleet.docker;

import java.util.Optional;
import java.util.regex.Pattern;
import org.bolabaden.outrider.support.observe.PrintableText;

/**
 * A container behind one node's copy of a service, as the operator is told of it.
 *
 * @param image empty if the container does not run
 */
public record ContainerSummary(String name, Optional<String> image) {
    private static final Pattern DOCKERS_NAME = Pattern.compile("[A-Za-z0-9][A-Za-z0-9_.-]{0,254}");
    // Docker gives the image's id once its tag has moved to another image. `docker ps` shows the same twelve digits.
    private static final Pattern IMAGE_ID = Pattern.compile("^sha256:(\\p{XDigit}{12})\\p{XDigit}*$");
    private static final int MAX_IMAGE = 400;

    /**
     * Returns the container, unless Docker allows no such name. The name becomes part of a command that operators paste
     * into a shell.
     */
    public static Optional<ContainerSummary> of(String name, String image) {

        return DOCKERS_NAME.matcher(name).matches()
                ? Optional.of(
                        new ContainerSummary(name, Optional.of(shown(image)).filter(text -> !text.isEmpty())))
                : Optional.empty();
    }

    /** Returns an image's tag or id as it is printed. */
    public static String shown(String image) {
        return IMAGE_ID.matcher(PrintableText.line(image, MAX_IMAGE)).replaceFirst("$1");
    }
}
