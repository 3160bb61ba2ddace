package org.bolabaden.outrider.support.observe;

import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/** The metrics that are too many to keep as meters, and are written anew at each scrape. Thread-safe. */
public final class ScrapedSeries {
    private final List<MetricsWriter.Source> sources = new CopyOnWriteArrayList<>();

    public void add(MetricsWriter.Source source) {
        sources.add(source);
    }

    public List<MetricsWriter.Source> sources() {
        return List.copyOf(sources);
    }
}
