package dsqlsim.architecture.dsql;

import dsqlsim.architecture.ClientMessages.Answer;
import dsqlsim.architecture.ClientMessages.ClientRequest;
import dsqlsim.architecture.ClientMessages.Question;
import dsqlsim.architecture.ClientSites.ClientSite;
import dsqlsim.kernel.Event;
import dsqlsim.kernel.Randomness;
import dsqlsim.txn.Attempt;
import dsqlsim.txn.Version;
import dsqlsim.world.Message;
import dsqlsim.world.Subject;

/** Messages between a client, its query processor and storage, in the order of a transaction, and the alarms of a session. */
final class SessionMessages {
    private SessionMessages() {}

    /** A client asks something of its query processor. */
    static final class Ask extends Question<QueryProcessor, Session> {
        static Ask of(Session session, Attempt attempt, ClientRequest what, int statement) {
            Ask message = session.host.world().message(Kinds.STATEMENT, Ask::new);
            message.set(session, attempt, what, statement);
            return message;
        }

        @Override
        protected void deliver() {
            if (session.over()) {
                session.reset(to);
                return;
            }
            switch (what) {
                case BEGIN -> session.begin(attempt);
                case STATEMENT -> session.statement(attempt, statement);
                case COMMIT -> session.commit(attempt);
                case ROLLBACK -> session.rollback();
                case CLOSE -> session.close();
            }
        }

        @Override
        protected int kind() {
            return Kinds.of(what);
        }
    }

    /** A query processor answers its client. */
    static final class Reply extends Answer<ClientSite, Session> {
        static Reply of(Session session, Attempt attempt, int what, int statement) {
            Reply message = session.host.world().message(Kinds.STATEMENT_DONE, Reply::new);
            message.set(session, attempt, what, statement);
            message.start = session.start();
            return message;
        }

        boolean leavesOpen() {
            return what == UNKNOWN;
        }

        @Override
        protected int kind() {
            return Kinds.STATEMENT_DONE;
        }
    }

    /** Storage answers a read: a version (null: the row's first state), or ask elsewhere, or too old. */
    static final class ReadDone extends Message<QueryProcessor> {
        private Session session;
        long serial;
        private long attempt;
        int index;
        int round;
        Version version;
        boolean elsewhere;
        boolean tooOld;

        static ReadDone of(
                StorageReplica.Read read, StorageReplica by, Version version, boolean elsewhere, boolean tooOld) {
            ReadDone message = by.world().message(Kinds.READ_DONE, ReadDone::new);
            message.session = read.session;
            message.serial = read.serial;
            message.attempt = read.attempt;
            message.index = read.index;
            message.round = read.round;
            message.version = version;
            message.elsewhere = elsewhere;
            message.tooOld = tooOld;
            return message;
        }

        @Override
        protected void deliver() {
            session.onRead(this);
        }

        @Override
        protected void describe(Subject subject) {
            subject.attempt(attempt)
                    .says(
                            elsewhere
                                    ? "can't answer the read: another replica may"
                                    : tooOld ? "no longer has so old a version" : "returns the row");
        }

        @Override
        protected long identity() {
            return Randomness.key(attempt, index * 64L + round + 32);
        }

        @Override
        protected int kind() {
            return Kinds.READ_DONE;
        }
    }

    /** No answer to some read of the running statement within the read timeout. */
    static final class ReadTimeout extends Event {
        private final Session session;

        ReadTimeout(Session session) {
            this.session = session;
        }

        @Override
        protected void fire() {
            if (!session.over() && !session.host.deferred(this)) {
                session.onReadTimeout();
            }
        }

        @Override
        protected int kind() {
            return Kinds.TIMER;
        }

        @Override
        protected int node() {
            return session.host.id;
        }
    }

    /** The end of a wait for the clock: the versions read should surely be past now; if the bound has grown since, it waits on. */
    static final class ReadClockWait extends Event {
        private final Session session;
        private final long serial;

        ReadClockWait(Session session, long serial) {
            this.session = session;
            this.serial = serial;
        }

        @Override
        protected void fire() {
            if (session.serial() == serial && !session.over() && !session.host.deferred(this)) {
                session.finishStatement();
            }
        }

        @Override
        protected int kind() {
            return Kinds.TIMER;
        }

        @Override
        protected int node() {
            return session.host.id;
        }
    }

    /** A client finds that its connection is gone. */
    static final class Broken extends Event {
        private final Session session;

        Broken(Session session) {
            this.session = session;
        }

        @Override
        protected void fire() {
            if (session.connection.server == session) {
                session.connection.client.lost(session.connection);
            }
        }

        @Override
        protected int kind() {
            return Kinds.LOST;
        }

        @Override
        protected int node() {
            return session.site.id;
        }
    }
}
