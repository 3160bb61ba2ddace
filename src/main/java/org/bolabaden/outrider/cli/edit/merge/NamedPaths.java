package org.bolabaden.outrider.cli.edit.merge;

import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.bolabaden.outrider.cli.edit.YamlFlattener;
import org.snakeyaml.engine.v2.exceptions.YamlEngineException;

/** Finds the files and directories that a node's shared configuration needs, below the configuration directory. */
public final class NamedPaths {
    private static final Pattern OWN_KEY = Pattern.compile("(api: tls|peers: (certificate|key)_file):");
    private static final Pattern PATH_KEY = Pattern.compile(
            ".*(?:_file|read_files_in|: (?:ca|key|certificate|input|validate|reload)): (?:/etc/bolabaden/|\\./)?([^/].*)");
    // The proxies see their directories below /etc.
    private static final Pattern PROXY_PATH =
            Pattern.compile("/etc/(?:bolabaden/|(?=traefik/|haproxy/))([^\\]\\s\"',(){}]+)");
    private static final Pattern COMMENT = Pattern.compile("(?dm)(^|[ \\t])#.*");
    private static final Pattern LOCAL_PLUGINS = Pattern.compile("(?i)[^#]*localPlugins");
    private static final Pattern CLOUDFLARE = Pattern.compile("[^#]*provider: cloudflare");

    private NamedPaths() {}

    /** Returns the paths, whether they exist or not. */
    public static NavigableSet<String> in(Map<String, String> configuration) {
        NavigableSet<String> paths = new TreeSet<>(List.of("secrets.env"));
        configuration.forEach((file, text) ->
                (file.equals(SharedFiles.WATCHER) ? ofWatcher(text) : ofProxy(text)).forEach(paths::add));
        String traefik = configuration.getOrDefault(SharedFiles.TRAEFIK, "");
        if (ByteText.hasLine(traefik, LOCAL_PLUGINS)) {
            paths.add("traefik/plugins-local");
        }
        if (ByteText.hasLine(traefik, CLOUDFLARE)) {
            paths.add("secrets/cf_api_token");
        }
        return paths;
    }

    private static Stream<String> ofWatcher(String text) {
        try {
            return YamlFlattener.of(ByteText.unicode(text)).stream()
                    .filter(key -> !OWN_KEY.matcher(key).lookingAt())
                    .map(PATH_KEY::matcher)
                    .filter(Matcher::matches)
                    .map(key -> ByteText.of(key.group(1)));
        } catch (YamlEngineException invalid) {
            // The validation that follows names the line.
            return Stream.empty();
        }
    }

    private static Stream<String> ofProxy(String text) {
        return PROXY_PATH
                .matcher(COMMENT.matcher(text).replaceAll(""))
                .results()
                .map(path -> path.group(1));
    }
}
