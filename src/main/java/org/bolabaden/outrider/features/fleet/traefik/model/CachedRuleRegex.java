package org.bolabaden.outrider.features.fleet.traefik.model;

import com.google.re2j.Pattern;
import java.lang.ref.SoftReference;
import org.jspecify.annotations.Nullable;

/**
 * A valid regular expression of a rule. Its compiled form can be ten thousand times as large as its text, and Traefik
 * may have any number of rules. So the collector may drop that form when memory is short, and it is then compiled
 * again.
 */
public final class CachedRuleRegex {
    private final String text;
    private volatile SoftReference<Pattern> compiled;

    CachedRuleRegex(Pattern pattern) {
        text = pattern.pattern();
        compiled = new SoftReference<>(pattern);
    }

    boolean isFoundIn(String subject) {
        Pattern pattern = compiled.get();
        if (pattern == null) {
            pattern = Pattern.compile(text);
            compiled = new SoftReference<>(pattern);
        }
        return pattern.matcher(subject).find();
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof CachedRuleRegex that && text.equals(that.text);
    }

    @Override
    public int hashCode() {
        return text.hashCode();
    }

    @Override
    public String toString() {
        return text;
    }
}
