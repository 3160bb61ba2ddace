package org.bolabaden.outrider.traefik;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.bolabaden.outrider.registry.NodeSettings.Template;
import org.bolabaden.outrider.render.Proxy;
import org.bolabaden.outrider.render.Renderer;
import org.bolabaden.outrider.traefik.Value.Scalar;
import org.bolabaden.outrider.traefik.Value.Table;

/** What the files beside our own ones give Traefik: routers and middlewares of its file provider. */
final class ProviderFiles {
    private static final String PROVIDER = "file";
    // In a file that Go's templates make, each of these lines may become a router.
    private static final Pattern RULE = Pattern.compile("(?m)^[\\s\"'-]*rule[\"']?\\s*[:=]\\s*(.+)$");

    private ProviderFiles() {}

    /** Reads them anew. One that cannot be read has nothing, as for Traefik. */
    static ExistingTraefik read(List<Template> templates) {
        return ofOthers(templates).stream()
                .map(ProviderFiles::read)
                .reduce(ExistingTraefik.UNKNOWN, ExistingTraefik::with);
    }

    /** Those that built-in templates make. */
    static List<Path> rendered(List<Template> templates) {
        return templates.stream()
                .filter(template -> Proxy.of(template) == Proxy.TRAEFIK)
                .filter(template -> template.input().startsWith(Renderer.BUILTIN))
                .map(template -> template.output().toAbsolutePath().normalize())
                .toList();
    }

    /** Those beside them that are not Outrider's. */
    static List<Path> ofOthers(List<Template> templates) {
        List<Path> ours = rendered(templates);
        return ours.stream()
                .map(Path::getParent)
                .distinct()
                .flatMap(directory -> files(directory).stream())
                .filter(file -> !ours.contains(file) && !ApiRouter.isFile(file) && !ChallengeRouters.isFile(file))
                .distinct()
                .toList();
    }

    private static List<Path> files(Path directory) {
        try {
            return ProviderDirectory.files(directory);
        } catch (IOException | UncheckedIOException unreadable) {
            return List.of();
        }
    }

    private static ExistingTraefik read(Path file) {
        try {
            String text = Files.readString(file);
            if (ProvidedFile.isTemplated(text)) {
                return templated(file, text);
            }
            return file.toString().toLowerCase(Locale.ROOT).endsWith(".toml")
                    ? of(new ProvidedFile(file, TomlFile.read(text)))
                    : ProvidedFile.read(file, text, new FileFindings(file))
                            .map(ProviderFiles::of)
                            .orElse(ExistingTraefik.UNKNOWN);
        } catch (IOException unreadable) {
            return ExistingTraefik.UNKNOWN;
        }
    }

    private static ExistingTraefik templated(Path file, String text) {
        List<ForeignRouter> routers = new ArrayList<>();
        Matcher rules = RULE.matcher(text);
        while (rules.find()) {
            // Which middlewares it gets is not known, and may be a login.
            routers.add(ForeignRouter.of(
                    file.getFileName() + ":" + (routers.size() + 1) + "@file",
                    rules.group(1),
                    List.of(ExistingTraefik.UNSEEN),
                    false,
                    0));
        }
        return new ExistingTraefik(Optional.empty(), Optional.empty(), routers, Map.of(), false);
    }

    private static ExistingTraefik of(ProvidedFile file) {
        Map<String, LoginMiddlewares.Kind> middlewares = new HashMap<>();
        file.defined(Kind.HTTP_MIDDLEWARE).forEach((name, entry) -> {
            if (entry.value() instanceof Table table && !table.entries().isEmpty()) {
                middlewares.put(
                        name + "@" + PROVIDER,
                        new LoginMiddlewares.Kind(
                                table.entries().keySet().iterator().next(),
                                table.table("chain")
                                        .map(chain -> qualified(chain, "middlewares"))
                                        .orElse(List.of())));
            }
        });
        List<ForeignRouter> routers = new ArrayList<>();
        file.defined(Kind.HTTP_ROUTER).forEach((name, entry) -> {
            if (entry.value() instanceof Table router) {
                routers.add(router(name, router));
            }
        });
        return new ExistingTraefik(Optional.empty(), Optional.empty(), routers, middlewares, false);
    }

    private static ForeignRouter router(String name, Table router) {
        String options = router.table("tls")
                .flatMap(tls -> tls.scalar("options"))
                .map(Scalar::text)
                .orElse("default");
        return ForeignRouter.of(
                name + "@" + PROVIDER,
                router.scalar("rule").map(Scalar::text).orElse(""),
                qualified(router, "middlewares"),
                !options.isEmpty() && !options.equals("default"),
                router.scalar("priority")
                        .map(Scalar::text)
                        .filter(text -> text.matches("[0-9]{1,9}"))
                        .map(Integer::parseInt)
                        .orElse(0));
    }

    private static List<String> qualified(Table table, String key) {
        return table.scalars(key).stream()
                .map(name -> LoginMiddlewares.qualified(name.text(), PROVIDER))
                .toList();
    }
}
