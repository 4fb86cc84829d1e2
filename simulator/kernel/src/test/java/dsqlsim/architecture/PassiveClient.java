package dsqlsim.architecture;

import dsqlsim.txn.Attempt;
import dsqlsim.txn.Outcome;

/** A client for tests that only listens: one that does something says what. */
public abstract class PassiveClient implements Client {
    /** The attempt has this outcome, or there is no connection for it. */
    protected void ended(Connection connection, Outcome outcome) {}

    @Override
    public void connected(Connection connection) {}

    @Override
    public void refused(Connection connection) {
        ended(connection, Outcome.FAILED_CONNECTION);
    }

    @Override
    public void lost(Connection connection) {
        ended(connection, Outcome.FAILED_CONNECTION);
    }

    @Override
    public void began(Connection connection, Attempt attempt) {}

    @Override
    public void answered(Connection connection, Attempt attempt, int statement) {}

    @Override
    public void committed(Connection connection, Attempt attempt) {
        ended(connection, Outcome.COMMITTED);
    }

    @Override
    public void rejected(Connection connection, Attempt attempt, Outcome outcome) {
        ended(connection, outcome);
    }

    @Override
    public void unknown(Connection connection, Attempt attempt) {
        ended(connection, Outcome.UNKNOWN);
    }
}
