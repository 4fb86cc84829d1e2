package dsqlsim.architecture.dsql;

import dsqlsim.kernel.LongObjectMap;
import java.util.ArrayList;
import java.util.List;

/** The live reservations of one leader, by row and by transaction. */
final class Reservations {
    private final LongObjectMap<Reservation> byRow = new LongObjectMap<>();
    private final LongObjectMap<Reservation> byAttempt = new LongObjectMap<>();
    /** Who reads a row, with serializable isolation: of them there may be several. */
    private final LongObjectMap<List<Reservation>> readers = new LongObjectMap<>();

    private final List<Reservation> live = new ArrayList<>();
    private long nextDecision = Long.MAX_VALUE;

    boolean any() {
        return !live.isEmpty();
    }

    /** The reservation of a row for one who writes it, or null. */
    Reservation on(int row) {
        return live.isEmpty() ? null : byRow.get(row);
    }

    /** The reservation of a row for somebody else than an attempt who reads it, or null. */
    Reservation readerOf(int row, long but) {
        List<Reservation> all = live.isEmpty() ? null : readers.get(row);
        for (int i = 0; all != null && i < all.size(); i++) {
            if (all.get(i).attempt != but) {
                return all.get(i);
            }
        }
        return null;
    }

    Reservation of(long attempt) {
        return live.isEmpty() ? null : byAttempt.get(attempt);
    }

    /** Whether no other reservation stands in the way of one. */
    boolean free(Reservation reservation) {
        for (int row : reservation.rows) {
            if (byRow.get(row) != null || readerOf(row, reservation.attempt) != null) {
                return false;
            }
        }
        return true;
    }

    void add(Reservation reservation) {
        live.add(reservation);
        byAttempt.put(reservation.attempt, reservation);
        for (int row : reservation.rows) {
            byRow.put(row, reservation);
        }
        for (int row : reservation.reads) {
            List<Reservation> all = readers.get(row);
            if (all == null) {
                all = new ArrayList<>(2);
                readers.put(row, all);
            }
            all.add(reservation);
        }
        nextDecision = Math.min(nextDecision, reservation.decidedAfter());
    }

    /** Its transaction has committed: who writes what it read comes later by the voter's floor, and need not wait. */
    void committed(Reservation reservation, long timestamp) {
        reservation.committedAt = timestamp;
        letRead(reservation);
        nextDecision = Math.min(nextDecision, timestamp);
    }

    void remove(Reservation reservation) {
        live.remove(reservation);
        forget(reservation);
    }

    private void forget(Reservation reservation) {
        byAttempt.remove(reservation.attempt);
        for (int row : reservation.rows) {
            byRow.remove(row);
        }
        letRead(reservation);
    }

    private void letRead(Reservation reservation) {
        for (int row : reservation.reads) {
            List<Reservation> all = readers.get(row);
            if (all != null && all.remove(reservation) && all.isEmpty()) {
                readers.remove(row);
            }
        }
    }

    /** Whether every reservation is for something of which the merged stream has not told all yet. */
    boolean undecidedAfter(long complete) {
        for (int i = 0; i < live.size(); i++) {
            if (live.get(i).decidedAfter() <= complete) {
                return false;
            }
        }
        return true;
    }

    /** Whether the live reservations are found by their transactions and rows, and nothing else is. */
    boolean isConsistent() {
        int rows = 0;
        for (Reservation each : live) {
            for (int row : each.rows) {
                if (byRow.get(row) != each) {
                    return false;
                }
            }
            rows += each.rows.length;
        }
        return rows == byRow.size() && live.size() == byAttempt.size() && (any() || readers.size() == 0);
    }

    /** Drops what the merged stream has passed: it has delivered the commit, or there was none. Returns whether any went. */
    boolean settle(long complete) {
        if (complete < nextDecision) {
            return false;
        }
        boolean any = false;
        nextDecision = Long.MAX_VALUE;
        for (int i = live.size() - 1; i >= 0; i--) {
            Reservation reservation = live.get(i);
            if (reservation.decidedAfter() <= complete) {
                live.set(i, live.get(live.size() - 1));
                live.remove(live.size() - 1);
                forget(reservation);
                any = true;
            } else {
                nextDecision = Math.min(nextDecision, reservation.decidedAfter());
            }
        }
        return any;
    }
}
