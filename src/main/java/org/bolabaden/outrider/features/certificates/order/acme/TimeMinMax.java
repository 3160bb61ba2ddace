package org.bolabaden.outrider.features.certificates.order.acme;

/** Compares instants and durations. */
public final class TimeMinMax {
    private TimeMinMax() {}

    public static <T extends Comparable<T>> T min(T one, T other) {
        return one.compareTo(other) <= 0 ? one : other;
    }

    public static <T extends Comparable<T>> T max(T one, T other) {
        return one.compareTo(other) >= 0 ? one : other;
    }
}
