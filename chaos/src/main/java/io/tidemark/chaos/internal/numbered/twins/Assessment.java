package io.tidemark.chaos.internal.numbered.twins;

import java.util.List;
import java.util.Map;

/**
 * What the effects of a history show.
 *
 * @param findings the deviations that convict the application
 * @param doubted the deviations about which the test is asked, and those that it has allowed
 * @param setAside the place of each input that was set aside
 * @param incomparable why something cannot be compared, so that the verdict cannot hold, by the name that leaves it out
 * @param end why the trials can show nothing more; empty if they can
 * @param isOutdated true if undisturbed input has got other effects after the baseline, whose work was therefore unfinished
 */
public record Assessment(
        List<Deviation> findings,
        List<Deviation> doubted,
        Map<Long, String> setAside,
        Map<String, String> incomparable,
        String end,
        boolean isOutdated) {
    public static final Assessment NONE = new Assessment(List.of(), List.of(), Map.of(), Map.of(), "", false);

    /** Returns how many findings further work of the application may still mend. */
    public int outstanding() {
        return isOutdated
                ? 0
                : (int) findings.stream().filter(one -> !one.isFinal()).count();
    }
}
