package org.bolabaden.outrider.render;

import java.util.Comparator;
import java.util.List;
import org.bolabaden.outrider.registry.Site;

/**
 * One entry of {@code redirects}, as both edges do it: the query goes along, and so does the rest of the path behind a host or a star.
 *
 * @param host whose visitors are sent on; empty: those of any
 * @param path that is asked for, without a slash at the end if all below it is meant
 * @param below whether that is so
 * @param to a URL, or a path of the same host
 */
record Redirect(String host, String path, boolean below, String to) {
    /** Hosts first, then the longest path. */
    static List<Redirect> of(Site site) {
        return site.changes().redirects().entrySet().stream()
                .map(entry -> of(entry.getKey(), entry.getValue()))
                .sorted(Comparator.comparing((Redirect one) -> one.host.isEmpty())
                        .thenComparing(one -> -one.path.length())
                        .thenComparing(Redirect::below))
                .toList();
    }

    private static Redirect of(String from, String to) {
        String base = to.replaceFirst("/$", "");
        if (!from.startsWith("/")) {
            return new Redirect(from, "", true, base);
        }
        return from.endsWith("/*")
                ? new Redirect("", from.substring(0, from.length() - 2), true, base)
                : new Redirect("", from, false, to);
    }

    boolean staysAtTheHost() {
        return !to.startsWith("http");
    }
}
