package dsqlsim.check;

import dsqlsim.check.Checkers.Limits;
import dsqlsim.check.Findings.Instant;
import dsqlsim.txn.Survivors;
import dsqlsim.txn.Version;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;

/**
 * Reads every copy of every row as of the time up to which the copy claims to be complete, and compares it with what was decided. What a
 * single copy shows otherwise is told to {@code convergence}, what none shows any more to {@code durability}. A copy that lags by more
 * than storage keeps old versions is left out.
 */
final class StorageAudit {
    private final RowHistory rows;
    private final Findings ofCopies;
    private final Findings ofAll;
    private final long retention;

    StorageAudit(RowHistory rows, Limits limits, Findings ofCopies, Findings ofAll) {
        this.rows = rows;
        this.retention = limits.retention();
        this.ofCopies = ofCopies;
        this.ofAll = ofAll;
    }

    void read(List<Survivors.Copy> copies, long now) {
        Survivors.Copy[] serving = copies.stream()
                .filter(copy -> copy.serves() && copy.watermark() > now - retention)
                .toArray(Survivors.Copy[]::new);
        if (serving.length == 0) {
            return;
        }
        Survivors.Copy[] foremost = foremost(serving);
        long common = Arrays.stream(serving)
                .mapToLong(Survivors.Copy::watermark)
                .min()
                .getAsLong();
        int[] some = new int[RowHistory.TOGETHER];
        for (int row = rows.next(0); row >= 0; ) {
            int count = 0;
            for (; row >= 0 && count < some.length; row = rows.next(row + 1)) {
                some[count++] = row;
            }
            rows.prefetch(some);
            for (int i = 0; i < count; i++) {
                if (!isSettled(foremost, common, some[i])) {
                    read(serving, some[i]);
                }
            }
        }
    }

    /** Of the copies that share a table the one that claims most. */
    private static Survivors.Copy[] foremost(Survivors.Copy[] copies) {
        List<Survivors.Copy> sorted = new ArrayList<>(Arrays.asList(copies));
        sorted.sort(Comparator.comparingLong(copy -> -copy.watermark()));
        List<Survivors.Copy> foremost = new ArrayList<>();
        for (Survivors.Copy copy : sorted) {
            if (foremost.stream().noneMatch(other -> other.table() == copy.table())) {
                foremost.add(copy);
            }
        }
        return foremost.toArray(Survivors.Copy[]::new);
    }

    /** Whether a row was last written before a time that all have passed, and every table shows that: then every copy does. */
    private boolean isSettled(Survivors.Copy[] foremost, long common, int row) {
        int newest = rows.newest(row);
        for (Survivors.Copy copy : foremost) {
            if (copy.has(row) && !copy.shows(row, rows.timestamp(newest), rows.writer(newest))) {
                return false;
            }
        }
        return rows.timestamp(newest) <= common;
    }

    private void read(Survivors.Copy[] serving, int row) {
        int newest = rows.newest(row);
        int complete = 0;
        int lacking = 0;
        int missed = RowHistory.NONE;
        for (Survivors.Copy copy : serving) {
            if (copy.has(row)) {
                int expected = rows.back(newest, copy.watermark());
                boolean right = expected == RowHistory.FORGOTTEN || shows(copy, row, expected);
                if (expected > RowHistory.NONE) {
                    complete++;
                }
                lacking += right ? 0 : 1;
                missed = right ? missed : expected;
            }
        }
        if (missed > RowHistory.NONE && lacking == complete) {
            ofAll.found(
                    "shown-nowhere",
                    "row %d: what attempt #%d committed at %s is in none of %d copies that claim to be complete",
                    row,
                    rows.writer(missed),
                    new Instant(rows.timestamp(missed)),
                    complete);
        }
    }

    private boolean shows(Survivors.Copy copy, int row, int expected) {
        Version version = copy.asOf(row, copy.watermark());
        long shown = version == null ? 0 : version.timestamp;
        long writer = version == null ? 0 : version.writer;
        if (expected == RowHistory.NONE
                ? version == null
                : rows.timestamp(expected) == shown && rows.writer(expected) == writer) {
            return true;
        }
        ofCopies.found(
                "wrong-copy",
                "%s is complete up to %s and has row %d as attempt #%d committed it at %s, not as #%d did at %s",
                copy.name(),
                new Instant(copy.watermark()),
                row,
                writer,
                new Instant(shown),
                expected == RowHistory.NONE ? 0 : rows.writer(expected),
                new Instant(expected == RowHistory.NONE ? 0 : rows.timestamp(expected)));
        return false;
    }
}
