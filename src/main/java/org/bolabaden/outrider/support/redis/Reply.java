package org.bolabaden.outrider.support.redis;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.Function;

/** One reply of a Redis or a Sentinel. */
public sealed interface Reply {
    /** A word such as {@code PONG}, a text, or a number's digits; a missing value is empty. */
    record Text(String value) implements Reply {}

    /** A refusal: {@code NOAUTH Authentication required.} */
    record Refusal(String message) implements Reply {
        /** Returns the error's code, which is its first word, in lower case. */
        public String code() {
            int end = message.indexOf(' ');
            String word = end < 0 ? message : message.substring(0, end);
            return word.matches("[A-Z]{1,20}") ? word.toLowerCase(Locale.ROOT) : "error";
        }
    }

    /** A reply that is a list of replies. */
    record Several(List<Reply> values) implements Reply {
        private <T> List<T> map(Function<Reply, T> each) {
            List<T> mapped = new ArrayList<>(values.size());
            values.forEach(value -> mapped.add(each.apply(value)));
            return mapped;
        }
    }

    /** Returns a list's values as strings, with "" for a nested list. Any other reply gives its single value. */
    default List<String> words() {
        return this instanceof Several several ? several.map(Reply::text) : List.of(text());
    }

    /** Returns the values of a list of lists, or an empty list for any other reply. */
    default List<List<String>> lists() {
        return this instanceof Several several ? several.map(Reply::words) : List.of();
    }

    /** Returns the reply's single value, or "" for a list. */
    default String text() {
        return switch (this) {
            case Text text -> text.value();
            case Refusal refusal -> refusal.message();
            case Several several -> "";
        };
    }
}
