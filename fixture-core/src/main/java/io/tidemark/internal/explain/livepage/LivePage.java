package io.tidemark.internal.explain.livepage;

import io.tidemark.Cluster;
import io.tidemark.internal.explain.livepage.story.Story;
import io.tidemark.internal.support.html.Html;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Shows the user's cluster or that of a story, and executes the buttons. All browsers see the same one. Thread-safe. */
final class LivePage implements AutoCloseable {
    private final Controls ofUser;
    private volatile Shown shown;
    private boolean isClosed;

    private record Shown(Controls controls, @Nullable StoryRun story) {}

    LivePage(Cluster cluster) {
        this.ofUser = new Controls(cluster);
        this.shown = new Shown(ofUser, null);
    }

    /** Returns the page without the state of the cluster, which its script fetches. */
    static String frame() {
        return Html.document("Tidemark live page", """
                <link rel="icon" href="data:,"><link rel="stylesheet" href="page.css"><script defer src="page.js"></script>
                """, """
                <header><h1>Tidemark</h1><p id="status" role="status"></p>
                <label><input type="checkbox" id="live" checked> Keep updating</label>
                <p id="silence" class="failure" role="alert" hidden></p></header>
                <main><noscript>This page needs JavaScript.</noscript></main>
                <footer><ul id="others" aria-live="polite"></ul></footer>
                """);
    }

    /** Renders the current state, with the details of a partition; of the first one if the name is empty. */
    String view(String partition) {
        Shown now = shown;
        Cluster cluster = now.controls().cluster();
        Choice choice = Choice.of(cluster, partition);
        StateView state = new StateView(cluster, choice);
        StringBuilder html = new StringBuilder("<nav aria-label=\"Stories\"><b>Stories</b>")
                .append(Button.row(storyButtons(now)))
                .append("</nav><div id=\"controls\" data-cluster=\"")
                .append(Html.escaped(cluster.clusterId()))
                .append("\" data-partition=\"")
                .append(Html.escaped(choice.name()))
                .append("\">");
        now.controls().groups(choice).forEach(group -> html.append(group.toHtml()));
        html.append(Html.element(
                        "p",
                        "note",
                        "Cut separates a node from the other nodes. Stall stops a broker's fetches from leaders."))
                .append("</div><div id=\"state\">");
        StoryRun story = now.story();
        return html
                + (story == null ? state.toHtml(Story.Focus.PARTITIONS) : story.toHtml() + state.toHtml(story.focus()))
                + "</div>";
    }

    /**
     * Executes a button, if the page still has it. The browser says which cluster and partition it shows, so that an old
     * view never acts on other ones.
     */
    void press(String clusterId, String partition, String name) {
        Shown now = shown;
        Cluster cluster = now.controls().cluster();
        if (!cluster.clusterId().equals(clusterId)) {
            throw unavailable(name);
        }
        List<Button> ofStories = storyButtons(now);
        if (ofStories.stream().anyMatch(button -> button.name().equals(name))) {
            // These do not act on the cluster that is shown, so its reset does not concern them.
            actionOf(name, ofStories).run();
            return;
        }
        now.controls().presses().run(name, () -> {
            List<Button> buttons = new ArrayList<>();
            now.controls().groups(Choice.of(cluster, partition)).forEach(group -> buttons.addAll(group.buttons()));
            if (now.story() != null) {
                buttons.add(now.story().next());
            }
            FaultList.of(cluster).track(actionOf(name, buttons));
        });
    }

    private static Runnable actionOf(String name, List<Button> buttons) {
        return buttons.stream()
                .filter(button -> button.name().equals(name) && button.isEnabled())
                .findFirst()
                .orElseThrow(() -> unavailable(name))
                .action();
    }

    private static IllegalStateException unavailable(String name) {
        return new IllegalStateException(
                "The button [" + name + "] is not available now; look at the current state of the page.");
    }

    /** Cancels the buttons that wait for the user's cluster. */
    void cancelPresses() {
        ofUser.presses().cancelAll();
    }

    private List<Button> storyButtons(Shown now) {
        List<Button> buttons = new ArrayList<>();
        Story.all().forEach(story -> buttons.add(new Button(story.title(), "", true, () -> begin(story, now))));
        buttons.add(new Button("Back to your cluster", "", now.story() != null, () -> show(new Shown(ofUser, null))));
        return buttons;
    }

    /** @param pressedIn what the page showed at the press; a press that has waited for the start of another story is refused */
    private synchronized void begin(Story story, Shown pressedIn) {
        if (isClosed || !shown.equals(pressedIn)) {
            throw unavailable(story.title());
        }
        StoryRun run = new StoryRun(story);
        show(new Shown(new Controls(run.cluster()), run));
    }

    private synchronized void show(Shown next) {
        StoryRun ended = shown.story();
        shown = next;
        if (ended != null) {
            ended.cluster().close();
        }
    }

    @Override
    public synchronized void close() {
        isClosed = true;
        show(new Shown(ofUser, null));
    }
}
