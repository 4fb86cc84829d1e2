package dsqlsim.history;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dsqlsim.history.History.MalformedHistoryException;
import dsqlsim.history.History.Op;
import dsqlsim.history.History.Txn;
import dsqlsim.history.HistoryChecker.Judgement;
import dsqlsim.history.HistoryChecker.Judgement.HistoryVerdict;
import java.io.FilterReader;
import java.io.IOException;
import java.io.Reader;
import java.io.StringReader;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A history is judged as it was meant, or refused with the cause. */
class HistoryInputTest {
    private static final String LOST_UPDATE = """
            {"init": {"x": 0}, "txns": [
             {"id": "T1", "start": 1, "commit": 3, "ops": [["r", "x", 0], ["w", "x", 1]]},
             {"id": "T2", "start": 2, "commit": 4, "status": "committed", "ops": [["r", "x", 0], ["w", "x", 2]]}]}
            """;

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            "ops"       | "operations" | 2:2: txns[0]: unknown key 'operations'; did you mean 'ops'?
            "status"    | "outcome"    | 3:2: txns[1]: unknown key 'outcome'; did you mean 'status'?
            "start"     | "strat"      | 2:2: txns[0]: unknown key 'strat'; did you mean 'start'?
            "init"      | "initial"    | 1:2: unknown key 'initial'; did you mean 'init'?
            "txns"      | "rows"       | 1:1: expected a history with 'txns', a list; found the unknown key 'rows'
            "id": "T1"  | "ops": []    | not JSON: Duplicate field 'ops'
            "x", 2]     | "x", "n/a"]  | 3:2: txns[1].ops[1]: expected a number like the other values, or null for no value, not 'n/a'
            "x", 2]     | "x", NaN]    | 3:2: txns[1].ops[1]: expected a finite number, or null for no value, not NaN
            "x", 2]     | "x"]         | 3:2: txns[1].ops[1]: expected a single value to write
            "committed" | []           | 3:2: txns[1].status: expected committed, aborted or unknown, not ''
            "w"         | null         | 2:2: txns[0].ops[1]: expected r, w or a, not 'null'
            "start": 2  | "start": 1e400 | 3:2: txns[1].start: expected a number, a timestamp with its time zone, or null
            "start": 2  | "start": "?" | 3:2: txns[1].start: expected a number, a timestamp with its time zone, or null, not '?'
            """)
    void aMistakeThatCouldChangeTheVerdictIsRefused(String right, String wrong, String message) {
        assertThatThrownBy(() -> Histories.read("h.json", LOST_UPDATE.replace(right, wrong)))
                .isInstanceOf(MalformedHistoryException.class)
                .hasMessageContaining(message);
    }

    @Test
    void aDeeplyNestedKeyIsRead() throws MalformedHistoryException {
        String key = "[".repeat(600) + "]".repeat(600);
        assertThat(verdicts(LOST_UPDATE.replace("[\"w\", \"x\"", "[\"w\", " + key)))
                .hasSize(1);
    }

    @Test
    void aReadErrorIsNotASyntaxError() {
        IOException failure = new IOException("Input/output error");
        Reader failing = new FilterReader(new StringReader(LOST_UPDATE + " ".repeat(1 << 20))) {
            @Override
            public int read(char[] target, int from, int length) throws IOException {
                int count = super.read(target, from, length);
                if (count < 0) {
                    throw failure;
                }
                return count;
            }
        };
        assertThatThrownBy(() -> JsonHistories.read(failing, warning -> {})).isSameAs(failure);
    }

    @Test
    void aValueThatIsTooLongIsRefusedOnItsLine() {
        assertThatThrownBy(() -> Histories.read("h.json", LOST_UPDATE.replace("4,", "4".repeat(2_000) + ",")))
                .isInstanceOf(MalformedHistoryException.class)
                .hasMessageMatching("3:\\d+: Number value length .2000. exceeds the maximum allowed .1000.");
    }

    @Test
    void keysAndWordsAreReadInAnyCase() throws MalformedHistoryException {
        assertThat(verdicts(LOST_UPDATE.replace("\"status\": \"committed\"", "\"Status\": \"ABORTED\"")))
                .containsExactly(HistoryVerdict.OK);
        assertThat(verdicts(LOST_UPDATE.replace("committed", "COMMITTED").replace("\"w\"", "\"Write\"")))
                .containsExactly(HistoryVerdict.VIOLATED);
    }

    @Test
    @Tag("slow")
    void anAnnotationIsIgnoredWithOneWarning() throws MalformedHistoryException {
        List<String> warnings = new ArrayList<>();
        Histories.read("h.json", LOST_UPDATE.replace("\"id\"", "\"note\": \"a\", \"id\""), warnings::add);
        assertThat(warnings).containsExactly("2:2: txns[0]: warning: ignoring the unknown key 'note'");
    }

    @Test
    void everyHistoryOfAFileIsJudged() throws MalformedHistoryException {
        String fine = "{\"txns\": [{\"ops\": [[\"w\", \"x\", 1]]}]}\n";
        assertThat(verdicts(fine + LOST_UPDATE)).containsExactly(HistoryVerdict.OK, HistoryVerdict.VIOLATED);
        assertThat(verdicts("```json\n" + fine + "```\n")).containsExactly(HistoryVerdict.OK);
        assertThat(Histories.read("-", fine + fine))
                .extracting(History::name)
                .containsExactly("history-1", "history-2");
    }

    @Test
    void equalNumbersAreOneValue() throws MalformedHistoryException {
        String text = "{\"txns\": [{\"ops\": [[\"w\", 7, 100]]}, {\"ops\": [[\"r\", 7.0, VALUE]]}]}";
        for (String same : List.of("100.0", "1e2", "100.00", "\"100\"")) {
            assertThat(verdicts(text.replace("VALUE", same))).as(same).containsExactly(HistoryVerdict.OK);
        }
        assertThat(verdicts(text.replace("VALUE", "100.000000000000000001"))).containsExactly(HistoryVerdict.VIOLATED);
    }

    @Test
    void controlCharactersNeverReachTheOutput() throws MalformedHistoryException {
        History history = Histories.read(
                        "h.json", "{\"name\": \"\\u001b[31m\\nok\", \"txns\": [{\"ops\": [[\"r\", \"\\u0007\", 1]]}]}")
                .get(0);
        assertThat(history.name()).isEqualTo("<U+001B>[31m<U+000A>ok");
        assertThat(HistoryChecker.check(history, Model.SERIALIZABLE).cycle())
                .containsExactly("T1 read <U+0007> = 1, which no transaction wrote");
    }

    /** Quadratic checking would need minutes for this size. */
    @Test
    @Tag("slow")
    void aLongHistoryOfOneRowIsJudged() {
        List<Txn> txns = new ArrayList<>();
        for (int t = 1; t <= 30_000; t++) {
            txns.add(txn(t, read(t - 1), new Op(Op.OperationKind.WRITE, "x", String.valueOf(t), null)));
        }
        assertThat(check(txns).verdict()).isEqualTo(HistoryVerdict.OK);
        txns.add(txn(30_001, read(5)));
        assertThat(check(txns).anomaly()).isEqualTo("G-single-item-realtime");
    }

    @Test
    void manyReadersOfAnOldListMissManyAppends() {
        List<Txn> txns = new ArrayList<>();
        for (int t = 1; t <= 400; t++) {
            txns.add(txn(
                    t,
                    t <= 200
                            ? new Op(Op.OperationKind.READ, "x", null, List.of())
                            : new Op(Op.OperationKind.APPEND, "x", String.valueOf(t), null)));
        }
        assertThat(check(txns).verdict()).isEqualTo(HistoryVerdict.OK);
        txns.add(txn(401, new Op(Op.OperationKind.READ, "x", null, List.of())));
        assertThat(check(txns).anomaly()).isEqualTo("G-single-item-realtime");
    }

    private static Judgement check(List<Txn> txns) {
        return HistoryChecker.check(new History("h", Map.of("x", "0"), txns), Model.STRONG_SI);
    }

    private static Txn txn(int number, Op... ops) {
        return new Txn("T" + number, null, number, number + 0.5, Txn.TransactionStatus.COMMITTED, List.of(ops));
    }

    private static Op read(int value) {
        return new Op(Op.OperationKind.READ, "x", String.valueOf(value), null);
    }

    private static List<HistoryVerdict> verdicts(String text) throws MalformedHistoryException {
        return Histories.read("h.json", text).stream()
                .map(each ->
                        HistoryChecker.check(each, Model.SNAPSHOT_ISOLATION).verdict())
                .toList();
    }
}
