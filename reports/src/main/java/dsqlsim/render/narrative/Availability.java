package dsqlsim.render.narrative;

import dsqlsim.report.Timeline;
import dsqlsim.report.Timeline.Series;

/** The availability series that charts show: by time, or success after retries in result files that lack the former. */
public final class Availability {
    private Availability() {}

    /** The name of the series to draw. */
    public static String series(Timeline timeline) {
        boolean byTime = timeline.series().stream().anyMatch(each -> each.name().equals(Series.AVAILABILITY_TIME));
        return byTime ? Series.AVAILABILITY_TIME : Series.AVAILABILITY;
    }

    /** Returns the title of its chart, which can lie below the share of all requests that succeeded. */
    public static String chartTitle(Timeline timeline) {
        return title(timeline)
                + (series(timeline).equals(Series.AVAILABILITY_TIME) ? ": the worse of reads and writes" : "");
    }

    /** The title of that series. */
    public static String title(Timeline timeline) {
        return series(timeline).equals(Series.AVAILABILITY_TIME) ? "Availability by time" : "Success after retries";
    }
}
