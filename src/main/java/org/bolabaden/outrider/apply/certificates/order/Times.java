package org.bolabaden.outrider.apply.certificates.order;

/** Compares instants and durations. */
final class Times {
    private Times() {}

    static <T extends Comparable<T>> T least(T one, T other) {
        return one.compareTo(other) <= 0 ? one : other;
    }

    static <T extends Comparable<T>> T greatest(T one, T other) {
        return one.compareTo(other) >= 0 ? one : other;
    }
}
