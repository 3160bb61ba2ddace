package org.bolabaden.outrider.features.outputs.traefik.check;

import java.util.Locale;
import java.util.Set;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import org.bolabaden.outrider.core.config.settings.TraefikVersion;
import org.bolabaden.outrider.features.fleet.traefik.model.ConfigValueType;
import org.bolabaden.outrider.features.fleet.traefik.model.DynamicConfigSchema;
import org.bolabaden.outrider.features.outputs.traefik.check.YamlValue.Items;
import org.bolabaden.outrider.features.outputs.traefik.check.YamlValue.Nothing;
import org.bolabaden.outrider.features.outputs.traefik.check.YamlValue.Scalar;
import org.bolabaden.outrider.features.outputs.traefik.check.YamlValue.Table;
import org.bolabaden.outrider.support.observe.ConfigExcerptRedactor;

/**
 * Compares a value with its expected shape. Each error would make Traefik drop the whole provider, or misread the
 * value. The path of a value is turned into text only when there is an error.
 */
record ValueTypeCheck(TraefikVersion version, ConfigFileErrors errors) {
    private static final Pattern WHOLE = Pattern.compile("[-+]?[0-9]{1,19}");
    /** The syntax of Go's durations; a bare number is seconds. */
    private static final Pattern DURATION =
            Pattern.compile("[-+]?([0-9]+|0|(([0-9]+(\\.[0-9]*)?|\\.[0-9]+)(ns|us|µs|μs|ms|s|m|h))+)");

    private static final Set<String> BOOLEANS =
            Set.of("1", "t", "T", "TRUE", "true", "True", "0", "f", "F", "FALSE", "false", "False");
    // Traefik ignores unknown top-level keys, and those with this prefix are the usual place for YAML anchors.
    private static final String EXTENSION = "x-";

    /** Reports every value of a file that does not have the shape which this release of Traefik expects. */
    static void check(Table file, TraefikVersion version, ConfigFileErrors errors) {
        ValueTypeCheck check = new ValueTypeCheck(version, errors);
        file.entries().forEach((key, entry) -> {
            if (!key.startsWith(EXTENSION)) {
                check.key(DynamicConfigSchema.FILE, () -> "", key, entry);
            }
        });
    }

    private void check(ConfigValueType type, Supplier<String> path, int line, YamlValue value) {
        switch (type) {
            case ConfigValueType.Mapping mapping -> mapping(mapping, path, line, value);
            case ConfigValueType.Named named -> named(named, path, line, value);
            case ConfigValueType.Many many -> many(many, path, line, value);
            case ConfigValueType.Plain plain -> plain(plain, path, line, value);
            case ConfigValueType.Since since -> check(since.type(), path, line, value);
            case ConfigValueType.Any any -> {}
        }
    }

    private void mapping(ConfigValueType.Mapping type, Supplier<String> path, int line, YamlValue value) {
        switch (value) {
            case Nothing nothing -> {}
            case Table table
            when table.entries().isEmpty() && !type.mayBeEmpty() ->
                errors.add(line, path.get() + " is empty: remove it, or Traefik refuses the file");
            case Table table -> table.entries().forEach((key, entry) -> key(type, path, key, entry));
            case Scalar scalar when type.mayBeEmpty() && BOOLEANS.contains(scalar.text()) -> {}
            case Scalar scalar -> mismatch(line, path, scalar, "a mapping");
            case Items items -> mismatch(line, path, items, "a mapping");
        }
    }

    private void key(ConfigValueType.Mapping type, Supplier<String> path, String key, YamlValue.Entry entry) {
        Supplier<String> full = () -> path.get().isEmpty() ? key : path.get() + "." + key;
        ConfigValueType expected = type.keys().get(key.toLowerCase(Locale.ROOT));

        if (expected == null) {
            errors.add(entry.line(), unknown(path.get(), key));
        } else if (expected instanceof ConfigValueType.Since since && !version.isAtLeast(since.release())) {
            errors.add(
                    entry.line(),
                    unknown(path.get(), key) + ": this key needs Traefik " + since.release() + ", but this node runs "
                            + version);
        } else {
            check(expected, full, entry.line(), entry.value());
        }
    }

    private static String unknown(String path, String key) {
        return "unknown key" + (ConfigExcerptRedactor.isKey(key) ? " '" + key + "'" : "")
                + (path.isEmpty() ? "" : " in " + path);
    }

    private void named(ConfigValueType.Named type, Supplier<String> path, int line, YamlValue value) {
        switch (value) {
            case Nothing nothing -> {}
            case Table table
            when table.entries().isEmpty() ->
                errors.add(line, path.get() + " is empty: remove it, or Traefik refuses the file");
            case Table table ->
                table.entries()
                        .forEach((name, entry) -> each(
                                type.each(),
                                () -> path.get() + "." + ConfigExcerptRedactor.part(name),
                                entry.line(),
                                entry.value()));
            case Scalar scalar -> mismatch(line, path, scalar, "a mapping from names");
            case Items items -> mismatch(line, path, items, "a mapping from names");
        }
    }

    /** Checks a named definition or a list item, which may be an empty mapping as far as the file's shape goes. */
    private void each(ConfigValueType type, Supplier<String> path, int line, YamlValue value) {
        check(type instanceof ConfigValueType.Mapping mapping ? mapping.orEmpty() : type, path, line, value);
    }

    private void many(ConfigValueType.Many type, Supplier<String> path, int line, YamlValue value) {
        switch (value) {
            case Nothing nothing -> {}
            case Items items -> {
                for (int i = 0; i < items.values().size(); i++) {
                    YamlValue item = items.values().get(i);
                    int index = i;
                    Supplier<String> which = () -> path.get() + "[" + index + "]";
                    if (item instanceof Table) {
                        each(type.each(), which, item.line(), item);
                    } else {
                        mismatch(item.line(), which, item, "a mapping");
                    }
                }
            }
            case Scalar scalar -> mismatch(line, path, scalar, "a list of mappings");
            case Table table -> mismatch(line, path, table, "a list of mappings");
        }
    }

    private void plain(ConfigValueType.Plain type, Supplier<String> path, int line, YamlValue value) {
        switch (value) {
            case Nothing nothing -> {}
            case Scalar scalar when fits(type, scalar.text()) -> {}
            case Items items
            when type == ConfigValueType.Plain.TEXTS ->
                items.values().forEach(item -> {
                    if (!(item instanceof Scalar)) {
                        mismatch(item.line(), path, item, "each list item to be a string");
                    }
                });
            case Scalar scalar -> mismatch(line, path, scalar, type.noun());
            case Items items -> mismatch(line, path, items, type.noun());
            case Table table -> mismatch(line, path, table, type.noun());
        }
    }

    private static boolean fits(ConfigValueType.Plain type, String text) {
        return switch (type) {
            case TEXT, TEXTS -> true;
            case WHOLE -> WHOLE.matcher(text).matches();
            case TRUTH -> BOOLEANS.contains(text);
            case DURATION -> DURATION.matcher(text).matches();
        };
    }

    private void mismatch(int line, Supplier<String> path, YamlValue value, String expected) {
        errors.add(line, path.get() + " is " + value.shown() + ", expected " + expected);
    }
}
