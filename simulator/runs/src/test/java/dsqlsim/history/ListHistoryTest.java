package dsqlsim.history;

import static org.assertj.core.api.Assertions.assertThat;

import dsqlsim.history.History.Op;
import dsqlsim.history.History.Txn;
import dsqlsim.history.History.Txn.TransactionStatus;
import dsqlsim.history.HistoryChecker.Judgement.HistoryVerdict;
import java.io.IOException;
import java.io.Reader;
import java.io.StringReader;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** New keys for a hot row bound the size of a history, and change no verdict. */
class ListHistoryTest {
    @Test
    @Tag("long")
    void newKeysHideNoAnomalyAndInventNone() {
        List<HistoryVerdict> verdicts = new ArrayList<>();
        for (int seed = 0; seed < 500; seed++) {
            History registers = generated(new Random(seed), 6 + seed % 12, 1 + seed % 3, true);
            for (Model model : Model.values()) {
                HistoryVerdict whole = verdict(registers, Integer.MAX_VALUE, model);
                verdicts.add(whole);
                assertThat(verdict(registers, 1 + seed / 3 % 3, model))
                        .as("seed %d, %s", seed, model)
                        .isEqualTo(whole);
            }
        }
        assertThat(verdicts).filteredOn(HistoryVerdict.OK::equals).hasSizeGreaterThan(700);
        assertThat(verdicts).filteredOn(HistoryVerdict.VIOLATED::equals).hasSizeGreaterThan(700);
    }

    @Test
    void theFileOfAHotRowGrowsLikeItsTransactions() {
        assertThat(edn(3_000).length()).isLessThan(12 * edn(300).length());
    }

    @Test
    void aHistoryIsReadInPiecesOfAnySize() throws Exception {
        String text = "; a comment\n#tagged [" + edn(400) + "#_ignored]";
        Reader trickle = new StringReader(text) {
            @Override
            public int read(char[] buffer, int offset, int length) throws IOException {
                return super.read(buffer, offset, Math.min(length, 3));
            }
        };
        assertThat(EdnHistories.read("h", trickle)).isEqualTo(Histories.read("h.edn", edn(400)));
    }

    private static String edn(int transactions) {
        return HistoryWriter.edn(ListHistory.of(generated(new Random(1), transactions, 1, false)));
    }

    private static HistoryVerdict verdict(History registers, int appendsPerKey, Model model) {
        return HistoryChecker.check(ListHistory.of(registers, appendsPerKey), model)
                .verdict();
    }

    /** Generates serial transactions. If {@code faulty}, some read an old snapshot, abort, or do not learn their outcome. */
    private static History generated(Random random, int count, int rows, boolean faulty) {
        List<Txn> txns = new ArrayList<>();
        for (int t = 1; t <= count; t++) {
            int snapshot = faulty && random.nextInt(count) == 0 ? random.nextInt(t) : t - 1;
            List<Op> ops = new ArrayList<>();
            for (int row = 0; row < rows; row++) {
                String key = String.valueOf(row);
                if (random.nextInt(3) > 0) {
                    ops.add(new Op(Op.OperationKind.READ, key, valueAt(txns, snapshot, key), null));
                }
                if (random.nextInt(3) > 0) {
                    ops.add(new Op(Op.OperationKind.WRITE, key, String.valueOf(t), null));
                }
            }
            TransactionStatus status = faulty && random.nextInt(4) == 0
                    ? TransactionStatus.values()[random.nextInt(3)]
                    : TransactionStatus.COMMITTED;
            double start = (random.nextBoolean() ? snapshot : t - 1) + 0.5;
            double commit = status == TransactionStatus.ABORTED ? Double.NaN : t;
            txns.add(new Txn("" + t, "" + t % 3, start, t, status, ops, start, commit, null, false));
        }
        return new History("generated", Map.of(), txns);
    }

    private static String valueAt(List<Txn> txns, int snapshot, String key) {
        for (int i = snapshot - 1; i >= 0; i--) {
            Txn txn = txns.get(i);
            if (txn.status() != TransactionStatus.ABORTED && txn.written().containsKey(key)) {
                return txn.id();
            }
        }
        return "0";
    }
}
