package org.bolabaden.outrider.features.outputs.haproxy.reload;

import java.util.List;
import org.bolabaden.outrider.core.config.settings.NodeSettings.Template;
import org.bolabaden.outrider.core.haproxy.traffic.HaproxyRequestCounter;
import org.bolabaden.outrider.features.outputs.render.ReloadStrategy;

/** Reads HAProxy's counters before each reload, since the worker takes them with it. */
public record ReadCountersBeforeReloadStrategy(ReloadStrategy haproxy, HaproxyRequestCounter requests)
        implements ReloadStrategy {
    @Override
    public Outcome reload(Template template) {
        requests.read();
        return haproxy.reload(template);
    }

    @Override
    public List<String> missing(String text) {
        return haproxy.missing(text);
    }
}
