package org.bolabaden.outrider.core.config.yaml;

import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** The decoded values of some keys, either of one level or merged from general and more specific levels. */
public class DecodedValuesByKey {
    /** The empty set of values. */
    public static final DecodedValuesByKey NONE = new DecodedValuesByKey(Map.of(), Set.of());

    private final Map<String, ValueWithPosition<?>> values;
    private final Set<String> present;

    DecodedValuesByKey(Map<String, ValueWithPosition<?>> values, Set<String> present) {
        this.values = values;
        this.present = present;
    }

    /** Returns a set of values that has only one key. */
    public static <T> DecodedValuesByKey of(Key<T> key, ValueWithPosition<T> value) {
        return new DecodedValuesByKey(Map.of(key.name(), value), Set.of(key.name()));
    }

    /** The value with its place; empty when the key is not there or its value is wrong. */
    // The cast is safe: every entry pairs the name of a Key<T> with a ValueWithPosition<T>, and names are unique.
    @SuppressWarnings("unchecked")
    public final <T> Optional<ValueWithPosition<T>> located(Key<T> key) {
        return Optional.ofNullable((ValueWithPosition<T>) values.get(key.name()));
    }

    /** The value; empty when the key is not there or its value is wrong. */
    public final <T> Optional<T> get(Key<T> key) {
        return located(key).map(ValueWithPosition::value);
    }

    /** The value of a key that is required, or has a default. */
    public final <T> T value(Key<T> key) {
        return get(key).or(key::defaultValue)
                .orElseThrow(() -> new IllegalStateException("neither a value nor a default for " + key.name()));
    }

    /** The items of a list; none when the key is not there. */
    public final <T> List<T> list(Key<List<T>> key) {
        return get(key).orElse(List.of());
    }

    /** Returns whether the key is present, even if its value is invalid and has been reported. */
    public final boolean has(Key<?> key) {
        return present.contains(key.name());
    }

    /** Returns these values overridden, key by key, by those of a more specific level. */
    public final DecodedValuesByKey under(DecodedValuesByKey nearer) {
        Map<String, ValueWithPosition<?>> laid = new LinkedHashMap<>(values);
        nearer.values.forEach((name, near) -> laid.merge(name, near, DecodedValuesByKey::over));
        Set<String> both = new HashSet<>(present);
        both.addAll(nearer.present);
        return new DecodedValuesByKey(laid, both);
    }

    private static ValueWithPosition<?> over(ValueWithPosition<?> far, ValueWithPosition<?> near) {
        return near.value() instanceof InheritableSetting layered
                ? new ValueWithPosition<>(layered.over(far.value()), near.position(), near.path())
                : near;
    }

    /** Returns the same values in little memory, without the YAML that they were decoded from. */
    public final DecodedValuesByKey detached() {
        return new DecodedValuesByKey(Map.copyOf(values), Set.copyOf(present));
    }

    /** Returns only the values of the given keys. */
    public final DecodedValuesByKey only(Collection<Key<?>> keys) {
        Set<String> names = keys.stream().map(Key::name).collect(Collectors.toSet());
        Map<String, ValueWithPosition<?>> kept = new LinkedHashMap<>(values);
        kept.keySet().retainAll(names);
        names.retainAll(present);
        return new DecodedValuesByKey(kept, names);
    }
}
