package dsqlsim.history;

import static org.assertj.core.api.Assertions.assertThat;

import dsqlsim.history.HistoryChecker.Judgement;
import dsqlsim.history.HistoryChecker.Judgement.HistoryVerdict;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A transaction that reads its own later write; see https://github.com/jepsen-io/elle/issues/21. */
class FutureReadTest {
    @ParameterizedTest
    @ValueSource(
            strings = {
                "[:r 7 [1]] [:append 7 1]",
                "[:r 7 [1 2]] [:append 7 1] [:append 7 2]",
                "[:append 7 1] [:r 7 [2 1]] [:append 7 2]",
                "[:r 7 1] [:w 7 1]"
            })
    void aFutureReadViolatesEveryModel(String operations) throws Exception {
        History history = committed(operations);
        for (Model model : Model.values()) {
            if (!model.needsTime || history.timed()) {
                Judgement judgement = HistoryChecker.check(history, model);
                assertThat(judgement.verdict()).as(model.label()).isEqualTo(HistoryVerdict.VIOLATED);
                assertThat(judgement.anomaly()).isEqualTo("G1c");
                assertThat(judgement.cycle()).singleElement().asString().contains("future read");
            }
        }
    }

    @Test
    void aReadOfAnEarlierOwnWriteIsAllowed() throws Exception {
        History history = committed("[:r 7 []] [:append 7 1] [:r 7 [1]] [:append 7 2]");
        assertThat(HistoryChecker.check(history, Model.SERIALIZABLE).verdict()).isEqualTo(HistoryVerdict.OK);
    }

    private static History committed(String operations) throws Exception {
        String invoked = operations.replaceAll(":r 7 (\\[[^]]*]|\\d+)", ":r 7 nil");
        String text = "{:index 0, :process 0, :type :invoke, :f :txn, :value [" + invoked + "]}\n"
                + "{:index 1, :process 0, :type :ok, :f :txn, :value [" + operations + "]}\n";
        return Histories.read("history.edn", text).get(0);
    }
}
