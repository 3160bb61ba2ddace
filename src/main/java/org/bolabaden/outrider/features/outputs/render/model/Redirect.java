package org.bolabaden.outrider.features.outputs.render.model;

import java.util.Comparator;
import java.util.List;
import org.bolabaden.outrider.core.config.Site;

/**
 * One entry of {@code redirects}, as both proxies apply it. The query is kept, and so is the rest of the path after a
 * host or a star.
 *
 * @param host the host whose clients are redirected; empty for any host
 * @param path the requested path, without a slash at the end if everything below it is meant
 * @param below true if everything below the path is meant
 * @param to a URL, or a path of the same host
 */
record Redirect(String host, String path, boolean below, String to) {
    /** Returns a site's redirects in the order in which they apply: hosts first, then the longest path. */
    static List<Redirect> of(Site site) {
        return site.changes().redirects().entrySet().stream()
                .map(entry -> of(entry.getKey(), entry.getValue()))
                .sorted(Comparator.comparing((Redirect one) -> one.host.isEmpty())
                        .thenComparingInt(one -> -one.path.length())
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
