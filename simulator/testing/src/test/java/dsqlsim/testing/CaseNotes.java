package dsqlsim.testing;

import java.util.ArrayList;
import java.util.List;

/** Collects the rates that the running case of a search measures. */
final class CaseNotes {
    private static final List<Rate> RATES = new ArrayList<>();

    private CaseNotes() {}

    static synchronized void add(Rate rate) {
        RATES.add(rate);
    }
}
