package dsqlsim.measure.outage;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.function.Predicate;

/** The definitions of the three detectors, word for word and without regard to cost. */
public final class OutageOracle {
    public static final long NEVER = Long.MAX_VALUE;
    private static final long SECOND = 1_000_000_000L;

    /** An operation; {@code end} is {@link #NEVER} when it does not end in the run. */
    public record Op(int kind, long start, long end, boolean success) {
        boolean succeeded() {
            return success && end != NEVER;
        }
    }

    public record Outage(long from, long to) {}

    private final List<Op> ops;
    private final long[] injections;
    private final long within;
    private final long runEnd;
    private final long second;
    private final long[] usual;
    private final double needed;

    public OutageOracle(List<Op> ops, long[] injections, long within, long runEnd) {
        this.ops = ops;
        this.injections = injections;
        this.within = within;
        this.runEnd = runEnd;
        List<Op> begun = ops.stream().filter(op -> op.start < injections[0]).toList();
        long gap = begun.size() < 2 ? 0 : (begun.get(begun.size() - 1).start - begun.get(0).start) / (begun.size() - 1);
        second = Math.max(SECOND, 10 * gap);
        usual = new long[] {median(0), median(1)};
        List<Op> ended = before();
        needed = 0.9 * ended.stream().filter(this::served).count() / ended.size();
    }

    boolean known() {
        return before().stream().filter(Op::succeeded).count() >= 3;
    }

    private List<Op> before() {
        return ops.stream().filter(op -> op.end < injections[0]).toList();
    }

    private long median(int kind) {
        long[] own = before().stream()
                .filter(op -> op.success && op.kind == kind)
                .mapToLong(op -> op.end - op.start)
                .sorted()
                .toArray();
        long[] all = own.length > 0
                ? own
                : before().stream()
                        .filter(Op::success)
                        .mapToLong(op -> op.end - op.start)
                        .sorted()
                        .toArray();
        return all.length == 0 ? 0 : all[(all.length - 1) / 2];
    }

    private long bound(Op op) {
        return Math.max(within, 2 * usual[op.kind]);
    }

    private long delay(Op op) {
        return op.succeeded() ? Math.max(0, op.end - op.start - usual[op.kind]) : NEVER;
    }

    private boolean served(Op op) {
        return delay(op) <= bound(op);
    }

    private boolean leftOut(Op op) {
        return op.end == NEVER && runEnd - op.start - usual[op.kind] <= bound(op);
    }

    private List<Op> secondOf(int index) {
        Op first = ops.get(index);
        return ops.subList(index, ops.size()).stream()
                .filter(op -> op.start < first.start + second && !leftOut(op))
                .toList();
    }

    private boolean good(int index) {
        List<Op> all = secondOf(index);
        return all.stream().filter(this::served).count() >= needed * all.size();
    }

    /** When an operation is answered that waits as long as it and as many as needed of its second. */
    private long answered(int index) {
        Op op = ops.get(index);
        long[] delays = secondOf(index).stream().mapToLong(this::delay).sorted().toArray();
        if (leftOut(op) || delays.length == 0) {
            return NEVER;
        }
        int count = (int) Math.ceil(needed * delays.length - 1e-9);
        long wait = Math.max(delay(op), delays[Math.max(0, count - 1)]);
        return wait == NEVER ? NEVER : op.start + wait;
    }

    /** The periods of bad windows, with every brief pause between them. */
    List<Outage> badWindows() {
        return outages(_ -> true);
    }

    /** The periods of bad windows, with the brief pauses in which requests clearly kept failing. */
    public List<Outage> outages() {
        return outages(pause -> pause.unserved() >= 3 && pause.share() >= 0.03);
    }

    private List<Outage> outages(Predicate<Sample> counts) {
        List<Outage> all = new ArrayList<>();
        long begun = -1;
        int first = 0;
        for (int i = 0; i < ops.size(); i++) {
            Op op = ops.get(i);
            if (begun < 0 && !served(op) && !leftOut(op) && !good(i)) {
                begun = begin(i);
                first = i;
            } else if (begun >= 0 && served(op) && good(i) && (op.start + second <= runEnd || convinces(first, i))) {
                long end = Math.min(answered(i - 1), answered(i));
                for (int j = i + 1; j < ops.size() && ops.get(j).start < end; j++) {
                    end = Math.min(end, answered(j));
                }
                add(all, begun, end, ops.subList(first, i), counts);
                begun = -1;
            }
        }
        if (begun >= 0) {
            long evidence = ops.subList(first, ops.size()).stream()
                    .filter(op -> !served(op) && !leftOut(op))
                    .mapToLong(op -> op.succeeded() ? op.start + delay(op) : op.end)
                    .max()
                    .orElseThrow();
            boolean over = ops.get(ops.size() - 1).succeeded() && evidence < runEnd - 2 * within;
            add(all, begun, over ? evidence : NEVER, ops.subList(first, ops.size()), counts);
        }
        return all;
    }

    public boolean servedAllBeforeTheFault() {
        return sample(before()).unserved() == 0;
    }

    /**
     * The partial outages that are beyond doubt: chains of unserved operations less than 10 s apart, which last for 12 s and of which
     * each third has at least three unserved operations and a share from 3 % to 90 %.
     */
    public List<Outage> partialOutages() {
        List<Op> unserved = ops.stream()
                .filter(op -> op.start >= injections[0] && !served(op) && !leftOut(op))
                .toList();
        List<Outage> all = new ArrayList<>();
        int first = 0;
        for (int last = 0; last < unserved.size(); last++) {
            if (last + 1 == unserved.size() || unserved.get(last + 1).start - unserved.get(last).start >= 10 * SECOND) {
                Outage chain = new Outage(unserved.get(first).start, unserved.get(last).start);
                if (chain.to - chain.from >= 12 * SECOND && isEvenlyPartial(chain)) {
                    all.add(chain);
                }
                first = last + 1;
            }
        }
        return all;
    }

    private boolean isEvenlyPartial(Outage chain) {
        long third = (chain.to - chain.from) / 3 + 1;
        for (long from = chain.from; from < chain.to; from += third) {
            Sample sample = between(from, from + third);
            if (sample.unserved() < 3 || sample.share() < 0.03 || sample.share() > 0.9) {
                return false;
            }
        }
        return true;
    }

    /**
     * The stalls after the first fault: times between two successes that are spanned by failures and slow operations. A stall exceeds the
     * latency margin by the latency of the success before it. No operation may have stalled before the fault.
     */
    List<Outage> stalls() {
        List<Op> successes = ops.stream()
                .filter(Op::succeeded)
                .sorted(Comparator.comparingLong(Op::end))
                .toList();
        List<Outage> all = new ArrayList<>();
        for (int i = 0; i + 1 < successes.size(); i++) {
            Op previous = successes.get(i);
            Op next = successes.get(i + 1);
            long resumed = next.end - next.start <= within ? next.start : next.end;
            if (resumed - previous.end <= within) {
                continue;
            }
            List<Op> waiting = ops.stream()
                    .filter(op -> !op.success || op.end - op.start > within)
                    .filter(op -> op.end > previous.end && op.start < resumed && op.start + within >= previous.end)
                    .toList();
            long from =
                    Math.max(previous.end, waiting.stream().mapToLong(Op::start).reduce(resumed, Math::min));
            long to = Math.min(resumed, waiting.stream().mapToLong(Op::end).reduce(0, Math::max));
            if (to - from > within + previous.end - previous.start) {
                boolean sinceFault = from >= injections[0]
                        && injections[0] >= previous.end - within
                        && from - injections[0] < 10 * SECOND;
                all.add(new Outage(sinceFault ? injections[0] : from, to));
            }
        }
        return all;
    }

    /** The unserved share of the operations that started in an interval. */
    public double unservedShare(long from, long to) {
        return between(from, to).share();
    }

    private Sample between(long from, long to) {
        return sample(
                ops.stream().filter(op -> op.start >= from && op.start < to).toList());
    }

    private long begin(int index) {
        Op op = ops.get(index);
        for (long at : injections) {
            if (op.start <= at && at < op.end && at - op.start <= within) {
                return at;
            }
        }
        long last = Arrays.stream(injections).filter(at -> at <= op.start).max().orElse(-1);
        boolean servedSince = ops.subList(0, index).stream().anyMatch(each -> each.start >= last && served(each));
        return last < 0 || servedSince ? op.start : last;
    }

    /** True if the incomplete window of an operation shows that the outage since {@code first} is over. */
    private boolean convinces(int first, int index) {
        Sample window = sample(secondOf(index));
        return window.unserved() == 0
                && window.requests() * sample(ops.subList(first, index)).share() >= 3;
    }

    private Sample sample(List<Op> some) {
        List<Op> decided = some.stream().filter(op -> !leftOut(op)).toList();
        return new Sample(
                decided.size(), decided.stream().filter(op -> !served(op)).count());
    }

    private void add(List<Outage> all, long from, long to, List<Op> inside, Predicate<Sample> counts) {
        if (Math.min(to, runEnd) - from <= within || !sample(inside).worseThan(normal())) {
            return;
        }
        Outage last = all.isEmpty() ? null : all.get(all.size() - 1);
        if (last != null
                && from - last.to < 10 * SECOND
                && (from <= last.to || counts.test(between(last.to, from)))
                && Arrays.stream(injections).noneMatch(at -> last.to <= at && at <= from)) {
            all.remove(last);
            all.add(new Outage(last.from, to));
        } else {
            all.add(new Outage(from, to));
        }
    }

    /** The operations before the first fault; only the last ones if those mostly failed. */
    private Sample normal() {
        Sample all = sample(before());
        List<Op> begun = ops.stream().filter(op -> op.start < injections[0]).toList();
        long recentFrom = Math.min(
                begun.get(begun.size() - 1).start - 10 * SECOND, begun.get(Math.max(0, begun.size() - 33)).start);
        Sample recent = sample(begun.stream()
                .filter(op -> op.start >= recentFrom && op.start < injections[0] - within)
                .toList());
        return recent.share() > Math.max(0.5, all.share()) && recent.unserved() >= 5 ? recent : all;
    }
}
