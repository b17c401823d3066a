package io.tidemark.internal.explain.livepage;

import io.tidemark.Cluster;
import io.tidemark.internal.explain.livepage.story.Story;
import io.tidemark.internal.support.html.Html;
import java.util.List;

/** A story in progress, on a cluster of its own, which the caller closes. One step runs at a time. Thread-safe. */
final class StoryRun {
    private final Story story;
    private final Cluster cluster;
    private final List<Story.Step> steps;
    private volatile Progress progress;

    private record Progress(int doneCount, String text, String beforeHtml) {}

    StoryRun(Story story) {
        this.story = story;
        this.cluster = story.startCluster();
        this.steps = story.steps().apply(cluster.partition(Story.TOPIC, 0));
        this.progress = new Progress(0, story.introduction(), "");
    }

    Cluster cluster() {
        return cluster;
    }

    Story.Focus focus() {
        return story.focus();
    }

    Button next() {
        return buttonAfter(progress.doneCount());
    }

    private Button buttonAfter(int doneCount) {
        if (doneCount == steps.size()) {
            return Button.disabled("The end");
        }
        Story.Step step = steps.get(doneCount);
        return new Button("Part " + (doneCount + 1) + " of " + steps.size() + ": " + step.label(), "", true, () -> {
            String beforeHtml = focus() == Story.Focus.RECORDS && doneCount > 0
                    ? Html.element("p", "note", "The log before this part:")
                            + RecordsView.strip(cluster.partition(Story.TOPIC, 0))
                    : "";
            step.action().run();
            progress = new Progress(doneCount + 1, step.explanation(), beforeHtml);
        });
    }

    String toHtml() {
        Progress now = progress;
        return "<section id=\"story\">" + Html.element("h2", story.title())
                + Html.element("p", "note", "This story runs on three brokers of its own. Your cluster is not touched.")
                + "<p aria-live=\"polite\">" + Html.escaped(now.text()) + "</p>"
                + Button.row(List.of(buttonAfter(now.doneCount()))) + now.beforeHtml() + "</section>";
    }
}
