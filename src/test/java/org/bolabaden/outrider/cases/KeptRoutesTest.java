package org.bolabaden.outrider.cases;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.bolabaden.outrider.features.outputs.render.engine.PerServiceRenderedTextCache;
import org.bolabaden.outrider.features.outputs.render.engine.Renderer;
import org.bolabaden.outrider.features.outputs.render.model.TemplateModel;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Traefik's template and the texts of discovered routes are kept from one rendering to the next. */
@Tag("untimed")
class KeptRoutesTest {
    private static final String TRAEFIK = "builtin:traefik-http";

    @Test
    void afterAnyOtherCaseTheTextIsThatOfAFirstRendering() throws Exception {
        Renderer renderer = new Renderer();
        PerServiceRenderedTextCache kept = new PerServiceRenderedTextCache();
        int routes = 0;
        for (CaseFolder folder : CaseFolder.all()) {
            CaseFleet fleet = new CaseFleet(folder);
            fleet.play();
            for (TemplateModel model : fleet.models()) {
                for (TemplateModel next : List.of(model, model, TemplateModel.withoutHop(model))) {
                    assertThat(renderer.render(TRAEFIK, next, kept))
                            .as("%s", folder)
                            .isEqualTo(renderer.render(TRAEFIK, next));
                }
                routes += model.edgeRouters().size();
            }
        }
        assertThat(routes).isGreaterThan(10);
    }
}
