package dsqlsim.testing;

/** A group of properties that shares a part of the search's CPU time. The shares follow where earlier searches found faults. */
public enum SearchArea {
    /** Figures, timelines, estimates, and the agreement between outputs. */
    ANSWERS(50),
    /** The protocols, the limits of settings, {@code serve}, and all jqwik properties. */
    SAFETY(25),
    /** The web UI. */
    BROWSER(10),
    /** Verdicts, ranges, commands, imports and rewrites. */
    VERDICTS(10),
    /** Gates, designs, grids, screens, application tests, and the rest of the model. */
    OTHER(5);

    final int percent;

    SearchArea(int percent) {
        this.percent = percent;
    }
}
