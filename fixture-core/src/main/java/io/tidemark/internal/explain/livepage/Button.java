package io.tidemark.internal.explain.livepage;

import io.tidemark.internal.support.html.Html;
import java.util.List;
import java.util.stream.Collectors;

/**
 * A button of the page.
 *
 * @param label the text on the button
 * @param subject what it acts on, if the label is not unique on the page; otherwise empty
 * @param isEnabled false if the backend or the state of the cluster does not allow it
 * @param action returns when its effect is complete
 */
record Button(String label, String subject, boolean isEnabled, Runnable action) {
    /** Returns the name that screen readers say and that the browser sends. */
    String name() {
        return subject.isEmpty() ? label : label + ": " + subject;
    }

    /** Renders buttons side by side. A disabled one can keep the keyboard's focus. */
    static String row(List<Button> buttons) {
        return buttons.stream()
                .map(button -> "<button aria-label=\"" + Html.escaped(button.name()) + "\" aria-disabled=\""
                        + !button.isEnabled() + "\">" + Html.escaped(button.label()) + "</button>")
                .collect(Collectors.joining("", "<div class=\"buttons\">", "</div>"));
    }
}
