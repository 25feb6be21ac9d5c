package muster.pages;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import muster.engine.application.ApplicationImpact;
import muster.engine.application.ApplicationImpact.Effect;
import muster.engine.application.ApplicationImpact.Remedy;
import muster.engine.application.ApplicationImpact.Seconds;
import muster.engine.application.ImpactReport;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.w3c.dom.Document;
import org.w3c.dom.Element;

final class ImpactPageTest {

    private static final String MARKUP = "<script>alert(1)</script>";

    @TempDir
    Path folder;

    private static ImpactReport.Loss loss(String node, ApplicationImpact... applications) {
        return new ImpactReport.Loss(
                List.of(node), "If " + node + " is lost.", List.of(applications), List.of(), List.of());
    }

    private Document page(ImpactReport.Loss... losses) throws IOException {
        Path file = folder.resolve("impact.html");
        ImpactPage.write(
                new ImpactReport(ImpactReport.SCHEMA, "home", false, List.of(losses), List.of(), List.of()), file);
        return Dom.parse(Files.readString(file));
    }

    private static List<String> texts(Document page, String name) {
        return Dom.all(page, name).stream()
                .map(Element::getTextContent)
                .map(String::strip)
                .toList();
    }

    @Test
    void matrix_hasEachApplicationAgainstEachNode_andLinksToTheReason() throws IOException {
        Document page = page(
                loss(
                        "n1",
                        new ApplicationImpact(
                                "home/wiki", Effect.DOWN, new Seconds(340, 390L), null, "1 replica", null),
                        ApplicationImpact.unaffected("home/photos", "no pod on n1")),
                loss(
                        "n2",
                        ApplicationImpact.unaffected("home/wiki", "no pod on n2"),
                        ApplicationImpact.unknown("home/photos", "its pod is not ready")));

        assertThat(texts(page, "h1"))
                .containsExactly(
                        "1 of 2 applications would stop with the loss of some node. Some answers are unknown.");
        assertThat(texts(page, "td"))
                .containsExactly("down 340\u00a0s to 390\u00a0s", "unaffected", "unaffected", "unknown");
        assertThat(Dom.all(page, "a"))
                .extracting(link -> link.getAttribute("href"))
                .containsExactly("#node-n1", "#node-n2");
        assertThat(Dom.all(page, "section"))
                .extracting(section -> section.getAttribute("id"))
                .contains("node-n1", "node-n2");
    }

    @Test
    void textOfTheCluster_staysText() throws IOException {
        Document page =
                page(loss("n1", ApplicationImpact.untilNode("home/" + MARKUP, MARKUP, new Remedy(MARKUP, MARKUP))));

        assertThat(Dom.all(page, "script")).isEmpty();
        assertThat(texts(page, "pre")).containsExactly(MARKUP);
    }
}
