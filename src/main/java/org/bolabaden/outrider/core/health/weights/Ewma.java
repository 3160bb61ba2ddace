package org.bolabaden.outrider.core.health.weights;

/** A mean in which older samples count less. */
final class Ewma {
    private double sum;
    private double count;

    /** Multiplies the weight of all samples so far by {@code e^-memories}. */
    void fade(double memories) {
        // Numbers near the smallest double lose their ratio.
        double kept = count < 1e-9 ? 0 : Math.exp(-memories);
        sum *= kept;
        count *= kept;
    }

    void add(double total, double samples) {
        sum += total;
        count += samples;
    }

    /** Returns 0 without samples. */
    double mean() {
        return count > 0 ? sum / count : 0;
    }

    double sum() {
        return sum;
    }

    double count() {
        return count;
    }
}
