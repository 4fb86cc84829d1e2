package dsqlsim.importer.infrastructure;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.List;
import java.util.Map;

/** Combines backup rules as AWS Backup does. Times are minutes on the calendar of {@link BackupSchedule}. */
final class BackupCalendar {
    static final int NEVER = Integer.MAX_VALUE;

    /** The calendar's first jobs have no earlier jobs to overlap, so their gaps do not count. The same dates recur in its last year. */
    private static final int STEADY_FROM_MINUTE = 60 * 24 * 60;

    /**
     * The jobs of one rule. Each starts at some time within its start window.
     *
     * @param isRate true if the schedule gives only an interval, so that the jobs' times of day are unknown
     * @param copyDays the retention of the copy in each other region
     */
    record BackupSeries(
            CloudResource plan,
            BitSet jobs,
            boolean isRate,
            int windowMinutes,
            int keptDays,
            Map<String, Integer> copyDays) {
        BackupSeries with(BitSet otherJobs, int otherDays) {
            return new BackupSeries(plan, otherJobs, isRate, windowMinutes, otherDays, copyDays);
        }
    }

    private BackupCalendar() {}

    /**
     * Returns the rules of one plan with the jobs that run. Of jobs with overlapping start windows, AWS keeps the one with the longer
     * retention. It documents no rule for equal retention, so the job that can start latest is kept.
     */
    static List<BackupSeries> withoutOverlaps(List<BackupSeries> rules) {
        List<BackupSeries> ranked = new ArrayList<>(rules);
        ranked.sort(Comparator.comparingInt(BackupSeries::keptDays)
                .thenComparingInt(BackupSeries::windowMinutes)
                .thenComparingInt(each -> each.copyDays().size())
                .reversed());
        BitSet taken = new BitSet();
        List<BackupSeries> running = new ArrayList<>();
        for (BackupSeries rule : ranked) {
            BitSet jobs = new BitSet();
            int nextTaken = taken.nextSetBit(0);
            for (int job : rule.jobs().stream().toArray()) {
                if (nextTaken >= 0 && nextTaken < job) {
                    nextTaken = taken.nextSetBit(job);
                }
                if (nextTaken < 0 || nextTaken >= job + rule.windowMinutes()) {
                    jobs.set(job);
                }
            }
            int end = 0;
            for (int job : jobs.stream().toArray()) {
                taken.set(Math.max(job, end), job + rule.windowMinutes());
                end = job + rule.windowMinutes();
            }
            running.add(rule.with(jobs, rule.keptDays()));
        }
        return running;
    }

    /** Returns the longest time between the starts of two backups, or {@link #NEVER}. A rate cannot be relied on to fill a gap. */
    static int longestGap(List<BackupSeries> series) {
        int gap = jointGap(series.stream().filter(each -> !each.isRate()).toList());
        for (BackupSeries each : series) {
            if (each.isRate()) {
                gap = Math.min(gap, jointGap(List.of(each)));
            }
        }
        return gap;
    }

    /** In the worst case one job starts on time, and every later job starts at the end of its window. */
    private static int jointGap(List<BackupSeries> series) {
        // Each job is its scheduled time in the upper half of a long, and its latest start in the lower half.
        long[] jobs = series.stream()
                .flatMapToLong(each -> each.jobs().stream()
                        .mapToLong(job -> ((long) job << Integer.SIZE) + job + each.windowMinutes()))
                .sorted()
                .toArray();
        int longest = 0;
        int nextStart = NEVER;
        for (int i = jobs.length - 1; i > 0; i--) {
            nextStart = Math.min(nextStart, (int) jobs[i]);
            int previous = (int) (jobs[i - 1] >> Integer.SIZE);
            if (previous >= STEADY_FROM_MINUTE
                    && previous < jobs[i] >> Integer.SIZE
                    && nextStart <= BackupSchedule.END) {
                longest = Math.max(longest, nextStart - previous);
            }
        }
        // A rule that always overlaps another keeps only the jobs before that rule's first.
        boolean stops = longest == 0 || BackupSchedule.END - (jobs[jobs.length - 1] >> Integer.SIZE) > longest;
        return stops ? NEVER : longest;
    }
}
