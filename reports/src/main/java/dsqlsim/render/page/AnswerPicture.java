package dsqlsim.render.page;

import dsqlsim.render.document.ComposedReport.ReportHead;
import dsqlsim.render.document.Headline;
import dsqlsim.render.drawing.AnswerCanvas;
import dsqlsim.render.drawing.FontOutlines;
import dsqlsim.render.narrative.CoarseTimeline;
import dsqlsim.render.narrative.StateLane.Windows;
import dsqlsim.render.narrative.Story;
import dsqlsim.render.narrative.TimeAway;
import dsqlsim.render.summary.FirstScreen;
import dsqlsim.render.summary.Gist;
import dsqlsim.report.FaultResult;
import dsqlsim.report.FaultResult.FaultWindow;
import dsqlsim.report.FaultResult.RecoveryTime;
import dsqlsim.report.ObservedOutages;
import dsqlsim.report.PassStatus;
import dsqlsim.report.RunResult;
import dsqlsim.report.RunResult.RunSummary;
import dsqlsim.report.Timeline.Series;
import dsqlsim.report.WorkloadResult;
import dsqlsim.text.Figures;
import dsqlsim.words.Tone;
import dsqlsim.words.Words;
import java.awt.geom.Path2D;
import java.util.Arrays;
import java.util.List;

/** The answer of a run as one picture for a chat or a review: what happened to users, when, and what that rests on. */
public final class AnswerPicture {
    private static final double LEFT = AnswerCanvas.LEFT;
    private static final double RIGHT = AnswerCanvas.RIGHT;
    private static final double CARDS = 466;
    private static final double CARD_HEIGHT = 116;
    private static final double LONG_SECONDS = 7_200;
    private static final int COLUMNS = 200;
    private static final int REGIONS_MAX = 4;
    private static final int CARDS_MAX = 6;

    private final RunResult result;
    private final RunResult judged;
    private final FirstScreen screen;
    private final AnswerCanvas poster;

    private AnswerPicture(RunResult result) {
        this.result = result.shownRun();
        this.judged = result;
        this.screen = FirstScreen.of(result, List.of());
        this.poster = new AnswerCanvas(colour(PassStatus.of(result).tone()));
    }

    private static String colour(Tone tone) {
        return tone == Tone.PLAIN ? "soft" : tone.style();
    }

    /** The picture, as PNG. */
    public static byte[] png(RunResult result) {
        AnswerPicture picture = new AnswerPicture(result);
        picture.draw();
        return picture.poster.png();
    }

    private void draw() {
        ReportHead head = RunReport.of(judged, List.of()).head();
        double y = poster.head(PassStatus.of(judged), head.subject(), Words.split(screen.title()), head.question());
        if (!result.timeline().series().isEmpty()) {
            timeline(y + 26, CARDS - 52);
        }
        cards();
        Gist.certainty(result).ifPresent(sure -> poster.paragraph("ink", sure, CARDS + CARD_HEIGHT + 26, 15, 2));
        RunSummary run = result.run();
        poster.foot(run.measured() != null, "dsqlsim " + run.version() + ". Reproduce: " + judged.again());
    }

    // ---- over time: a row for the users of each region

    private void timeline(double top, double bottom) {
        CoarseTimeline coarse = CoarseTimeline.atMost(result.timeline(), COLUMNS);
        List<String> regions = result.workloads().stream()
                .map(WorkloadResult::region)
                .distinct()
                .limit(REGIONS_MAX)
                .toList();
        double left = LEFT
                + 10
                + regions.stream()
                        .mapToDouble(each -> FontOutlines.REGULAR.width(each, 15))
                        .max()
                        .orElse(0);
        double row = (bottom - top) / Math.max(1, regions.size());
        for (int i = 0; i < regions.size(); i++) {
            double foot = top + row * (i + 1);
            faults(coarse, regions.get(i), left, foot - row, foot);
            poster.text(FontOutlines.REGULAR, "ink", regions.get(i), LEFT, foot - 2, 15);
            double usual = Arrays.stream(sum(coarse, Series.OFFERED, regions.get(i)))
                    .max()
                    .orElse(1);
            area(sum(coarse, Series.COMMITTED, regions.get(i)), usual, left, foot, row - 10);
        }
        name(coarse, left, top - 9);
        poster.text(FontOutlines.REGULAR, "soft", "Committed transactions per second", LEFT, top - 9, 15);
        for (int tick = 0; tick <= 4; tick++) {
            double seconds =
                    result.timeline().from() + (coarse.end() - result.timeline().from()) * tick / 4;
            String label = coarse.end() < LONG_SECONDS ? Figures.moment(seconds) : Figures.duration(seconds);
            double back = FontOutlines.REGULAR.width(label, 14) * (tick == 0 ? 0 : tick == 4 ? 1 : 0.5);
            poster.text(FontOutlines.REGULAR, "soft", label, x(coarse, seconds, left) - back, bottom + 20, 14);
        }
    }

    /** When what was wrong, and for how long the users of a region were away. */
    private void faults(CoarseTimeline coarse, String region, double left, double top, double bottom) {
        for (FaultResult fault : ObservedOutages.of(result.faults())) {
            for (FaultWindow window : Windows.shaded(fault)) {
                double healed = window.healed() == null ? coarse.end() : window.healed();
                band("fault", coarse, left, window.at(), healed, top, bottom);
            }
            List<RecoveryTime> its = fault.rto().stream()
                    .filter(time -> time.region().equals(region))
                    .toList();
            TimeAway.degraded(fault.with(its))
                    .ifPresent(period -> band("unsure", coarse, left, period.from(), period.to(), top, top + 5));
            TimeAway.of(fault.with(its), coarse.end())
                    .ifPresent(outage -> band("outage", coarse, left, outage.from(), outage.to(), top, bottom));
        }
    }

    /** Says above the first fault what it is. */
    private void name(CoarseTimeline coarse, double left, double y) {
        result.faults().stream().findFirst().ifPresent(fault -> {
            int others = result.faults().size() - 1;
            String label = Words.capitalized(Story.what(fault)) + (others == 0 ? "" : ", and " + others + " more");
            String shown = FontOutlines.REGULAR.clipped(label, 15, RIGHT - LEFT - 300);
            double x = Math.min(x(coarse, fault.at(), left), RIGHT - FontOutlines.REGULAR.width(shown, 15));
            poster.text(FontOutlines.REGULAR, "unsure", shown, Math.max(x, LEFT + 290), y, 15);
        });
    }

    private void band(
            String colour, CoarseTimeline coarse, double left, double from, double to, double top, double bottom) {
        double start = x(coarse, from, left);
        poster.band(colour, start, top, Math.max(1.5, x(coarse, to, left) - start), bottom - top);
    }

    private double x(CoarseTimeline coarse, double seconds, double left) {
        double from = result.timeline().from();
        double share = (seconds - from) / Math.max(1e-9, coarse.end() - from);
        return left + (RIGHT - left) * Math.max(0, Math.min(1, share));
    }

    /** Per bucket, of all workloads of a region. */
    private double[] sum(CoarseTimeline coarse, String series, String region) {
        double[] sum = new double[coarse.length()];
        result.workloads().stream().filter(each -> each.region().equals(region)).forEach(workload -> {
            List<Double> values = coarse.values(series, workload.name());
            for (int i = 0; i < sum.length; i++) {
                sum[i] += values.get(i) == null ? 0 : values.get(i);
            }
        });
        return sum;
    }

    /** The full height is the most that was asked for; what piled up and succeeds at once goes beyond it and is cut. */
    private void area(double[] values, double most, double left, double foot, double height) {
        double step = (RIGHT - left) / Math.max(1, values.length);
        Path2D path = new Path2D.Double();
        path.moveTo(left, foot);
        for (int i = 0; i < values.length; i++) {
            double y = foot - height * Math.min(1, values[i] / Math.max(1e-9, most));
            path.lineTo(left + i * step, y);
            path.lineTo(left + (i + 1) * step, y);
        }
        path.lineTo(RIGHT, foot);
        path.closePath();
        poster.fill("w0", path);
    }

    // ---- the figures, and what they rest on

    private void cards() {
        List<Headline> figures = screen.keyFigures().stream().limit(CARDS_MAX).toList();
        double gap = 10;
        double width = (RIGHT - LEFT - gap * (figures.size() - 1)) / Math.max(1, figures.size());
        for (int i = 0; i < figures.size(); i++) {
            Headline figure = figures.get(i);
            double x = LEFT + i * (width + gap);
            boolean plain = figure.tone() == Tone.PLAIN;
            poster.rect("tint", x, CARDS, width, CARD_HEIGHT);
            poster.rect(plain ? "line" : figure.tone().style(), x, CARDS, 4, CARD_HEIGHT);
            double inner = width - 26;
            poster.fitted(FontOutlines.REGULAR, "soft", figure.label(), x + 16, CARDS + 24, 14, inner);
            String colour = plain ? "ink" : figure.tone().style();
            poster.fitted(FontOutlines.BOLD, colour, figure.value(), x + 16, CARDS + 54, 28, inner);
            double y = CARDS + 73;
            if (figure.status() != null) {
                String objective = (figure.objective().isEmpty() ? "" : "Limit " + figure.objective() + ": ")
                        + figure.status().label();
                poster.fitted(FontOutlines.BOLD, colour, objective, x + 16, y, 13, inner);
                y += 17;
            }
            for (String line : FontOutlines.REGULAR.lines(figure.note(), 12, inner, figure.status() == null ? 3 : 2)) {
                poster.text(FontOutlines.REGULAR, "soft", line, x + 16, y, 12);
                y += 15;
            }
        }
    }
}
