package org.bolabaden.outrider.core.config.yaml;

import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.bolabaden.outrider.support.observe.ConfigExcerptRedactor;

/**
 * A decoder's position in a file.
 *
 * @param path the keys from the root, such as {@code http.bolabaden.org.backends[1]}; empty at the root
 * @param errors collects what is wrong in the files
 * @param file the settings that apply to the whole file
 */
public record YamlDecodeCursor(String path, ErrorCollector errors, YamlFileDecodeOptions file) {
    // BEGIN and END, which no key contains, mark a user-chosen key in a path. Whether the key is safe to show is
    // decided only when an error is reported, because most registries are valid, and large.
    private static final char BEGIN = '\u0002';
    private static final char END = '\u0003';
    private static final Pattern CHOSEN = Pattern.compile(BEGIN + "([^" + END + "]*)" + END);

    /** Creates the cursor for the root of a file. */
    public YamlDecodeCursor(ErrorCollector errors, YamlFileDecodeOptions file) {
        this("", errors, file);
    }

    public YamlDecodeCursor key(String name) {
        return new YamlDecodeCursor(path.isEmpty() ? name : path + "." + name, errors, file);
    }

    /**
     * Returns the cursor for decoding the value of a key that the user chose, such as a service's name. The key is
     * marked, so that error messages quote it only if it looks like a name: it might be a misplaced secret.
     */
    YamlDecodeCursor named(String name) {
        return key(BEGIN + name + END);
    }

    /** Returns the message for the user, in which a user-chosen key is shown only if it looks like a name. */
    static String shown(String message) {
        return message.indexOf(BEGIN) < 0
                ? message
                : CHOSEN.matcher(message)
                        .replaceAll(key -> Matcher.quoteReplacement(ConfigExcerptRedactor.part(key.group(1))));
    }

    YamlDecodeCursor index(int index) {
        return new YamlDecodeCursor(path + "[" + index + "]", errors, file);
    }

    public void error(SourcePosition position, String message) {
        errors.add(position, path.isEmpty() ? message : path + ": " + message);
    }

    /** Reports that a value is of another kind than expected. */
    void unexpected(YamlNode value, String expected) {
        if (value instanceof YamlNode.Scalar scalar && scalar.type() == YamlNode.Scalar.Type.VARIABLE) {
            variable(scalar, expected);
            return;
        }
        String found = switch (value) {
            case YamlNode.Scalar s when s.type() == YamlNode.Scalar.Type.NOTHING -> "has no value";
            // A value of the wrong kind may be a misplaced secret, so it is quoted only if it looks like an
            // amount.
            case YamlNode.Scalar s ->
                ConfigExcerptRedactor.isAmount(s.text())
                        ? s.quoted() + " is " + s.type().noun()
                        : s.length();
            case YamlNode.Sequence s -> "is a list";
            case YamlNode.Mapping m -> "is a mapping";
            case YamlNode.Refused r -> "";
        };
        if (!found.isEmpty()) {
            String remedy =
                    value instanceof YamlNode.Scalar scalar ? ErrorHints.joined(scalar.text(), file.keys()) : "";
            error(value.position(), found + ", expected " + expected + (remedy.isEmpty() ? "" : "; " + remedy));
        }
    }

    /** Reports that a value is a variable, which Outrider does not expand. */
    void variable(YamlNode.Scalar scalar, String expected) {
        String name = scalar.variable().orElse("a variable");
        error(
                scalar.position(),
                name + " is not expanded, expected " + expected
                        + "; write the value itself, or substitute variables first, with envsubst for example");
    }
}
