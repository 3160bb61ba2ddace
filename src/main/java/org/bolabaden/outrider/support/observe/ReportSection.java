package org.bolabaden.outrider.support.observe;

/** What a feature adds to the report that this node gives its peers. The core only collects the sections. */
public interface ReportSection {}
