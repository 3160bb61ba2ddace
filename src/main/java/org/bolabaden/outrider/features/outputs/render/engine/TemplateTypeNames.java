package org.bolabaden.outrider.features.outputs.render.engine;

import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.bolabaden.outrider.features.outputs.render.model.DocumentedTemplateType;
import org.jspecify.annotations.Nullable;

/** Names the types of a template's values as its author knows them, instead of by their Java classes. */
final class TemplateTypeNames {
    private static final Pattern CLASS = Pattern.compile("\\b(?:[a-z]\\w*\\.)+(?:[A-Z]\\w*[$.])*([A-Z]\\w*)\\b");

    private TemplateTypeNames() {}

    /** Returns the word for a value's type, such as {@code service}, {@code text} or {@code list}. */
    static String kind(@Nullable Object value) {
        return value == null ? "nothing" : kind(value.getClass());
    }

    private static String kind(Class<?> type) {
        if (Number.class.isAssignableFrom(type)) {
            return "number";
        }
        if (Collection.class.isAssignableFrom(type)) {
            return "list";
        }
        return kind(type.getSimpleName());
    }

    private static String kind(String simpleName) {
        return switch (simpleName) {
            case "String" -> "text";
            case "Integer", "Long", "Double", "Number" -> "number";
            case "Boolean" -> "boolean";
            case "List", "ListN", "List12" -> "list";
            default -> simpleName.replaceFirst("Model$", "").toLowerCase(Locale.ROOT);
        };
    }

    /** Returns the word for a type with its article, such as {@code a service}. */
    static String oneOf(Class<?> type) {
        return "a " + kind(type);
    }

    /** Returns the names of the properties that a template may ask of this value, in alphabetical order. */
    static List<String> names(@Nullable Object value) {
        return switch (value) {
            case null -> List.of();
            case String text -> List.of("haproxy", "isEmpty", "length", "yaml");
            case Collection<?> list -> List.of("first", "get", "isEmpty", "last", "size", "take");
            case Map<?, ?> map ->
                map.keySet().stream().map(String::valueOf).sorted().toList();
            default -> isOurs(value.getClass()) ? properties(value.getClass()) : List.of();
        };
    }

    private static boolean isOurs(Class<?> type) {
        return DocumentedTemplateType.class.isAssignableFrom(type);
    }

    private static List<String> properties(Class<?> type) {
        return Arrays.stream(type.getDeclaredMethods())
                .filter(method -> Modifier.isPublic(method.getModifiers()) && !Modifier.isStatic(method.getModifiers()))
                .map(Method::getName)
                .filter(name -> !List.of("equals", "hashCode", "toString").contains(name))
                .distinct()
                .sorted()
                .toList();
    }

    /** Replaces the names of Java classes in a text by the words for their types. */
    static String plain(String text) {
        return CLASS.matcher(text).replaceAll(found -> Matcher.quoteReplacement("a " + kind(found.group(1))));
    }
}
