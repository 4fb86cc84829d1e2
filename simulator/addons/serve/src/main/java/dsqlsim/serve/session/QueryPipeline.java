package dsqlsim.serve.session;

import dsqlsim.serve.engine.Evaluation;
import dsqlsim.serve.protocol.BodyReader;
import dsqlsim.serve.protocol.PgMessage;
import dsqlsim.serve.protocol.SqlError;
import dsqlsim.serve.sql.SqlStatement;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/**
 * A session's prepared statements and portals. Parse, Bind, Describe and Close wait here until the next Execute, Flush or Sync, so
 * that a statement needs one round trip. Every portal is the backend's unnamed one, and is bound again when it is needed.
 */
final class QueryPipeline {
    private static final byte[] NO_TYPES = new byte[2];
    private static final byte[] NO_PARAMETERS = new byte[6];
    private static final String REPARSED = "dsqlsim portal";

    /** A statement that the client has parsed. */
    static final class PreparedQuery {
        final String name;
        final SqlStatement sql;
        /** The part of the Parse message after the text. */
        final byte[] types;

        PreparedQuery(String name, SqlStatement sql, byte[] types) {
            this.name = name;
            this.sql = sql;
            this.types = types;
        }

        PgMessage parseAs(String statement) {
            return PgMessage.of('P', statement, sql.executable(), types);
        }
    }

    /** The ways in which a waiting message gets its reply. */
    private enum Routing {
        /** PostgreSQL answers, and the client hears it. */
        RELAYED,
        /** PostgreSQL answers, but the client did not send the message. */
        HIDDEN,
        /** The message is itself the reply. */
        CANNED
    }

    private record Queued(PgMessage message, Routing routing, Runnable undo) {}

    private final Consumer<PgMessage> client;
    private final Map<String, PreparedQuery> statements = new LinkedHashMap<>();
    private final Map<String, QueryPortal> portals = new LinkedHashMap<>();
    private final List<Queued> queue = new ArrayList<>();
    /** The portal that the queued messages leave bound, or null. */
    private QueryPortal bound;

    private long portalCount;

    QueryPipeline(Consumer<PgMessage> client) {
        this.client = client;
    }

    private void add(PgMessage message, Routing routing) {
        queue.add(new Queued(message, routing, () -> {}));
    }

    void parse(String name, SqlStatement sql, byte[] types) {
        parse(new PreparedQuery(name, sql, types), Routing.RELAYED);
    }

    private void parse(PreparedQuery query, Routing routing) {
        PreparedQuery replaced = statements.put(query.name, query);
        queue.add(new Queued(query.parseAs(query.name), routing, () -> restore(query.name, replaced)));
    }

    private void restore(String name, PreparedQuery query) {
        if (query == null || name.isEmpty()) {
            statements.remove(name);
        } else {
            statements.put(name, query);
        }
    }

    /** The statement of a name. An unknown name throws 26000. */
    PreparedQuery statement(String name) {
        PreparedQuery query = statements.get(name);
        if (query == null) {
            throw new SqlError(
                    "26000",
                    name.isEmpty()
                            ? "unnamed prepared statement does not exist"
                            : "prepared statement \"" + name + "\" does not exist");
        }
        return query;
    }

    /** Follows PREPARE, DEALLOCATE and DISCARD after they have run. */
    void follow(SqlStatement sql) {
        String last = sql.word(sql.length() - 1);
        if (sql.word(0).equals("prepare")) {
            statements.put(sql.word(1), new PreparedQuery(sql.word(1), sql, NO_TYPES));
        } else if (sql.word(0).equals("deallocate") || sql.word(0).equals("discard")) {
            statements.keySet().removeIf(name -> last.equals("all") ? !name.isEmpty() : name.equals(last));
        }
    }

    void bind(String name, PreparedQuery query, byte[] binding) {
        if (!name.isEmpty() && portals.containsKey(name)) {
            throw new SqlError("42P03", "cursor \"" + name + "\" already exists");
        }
        QueryPortal portal = new QueryPortal(name, query, binding, portalCount++);
        portals.put(name, portal);
        if (query.sql.kind().isLocal()) {
            add(PgMessage.of('2'), Routing.CANNED);
        } else {
            bound = portal;
            add(PgMessage.of('B', "", query.name, binding), Routing.RELAYED);
        }
    }

    /** The portal of a name. An unknown name throws 34000. */
    QueryPortal portal(String name) {
        QueryPortal portal = portals.get(name);
        if (portal == null) {
            throw new SqlError("34000", "portal \"" + name + "\" does not exist");
        }
        return portal;
    }

    /** The plain queries that were bound before a portal and have not run. It is empty unless that portal may write. */
    List<QueryPortal> unreadBefore(QueryPortal next) {
        if (portals.isEmpty() || portals.size() == 1 && portals.containsValue(next) || next.isPlainQuery()) {
            return List.of();
        }
        return portals.values().stream()
                .filter(each -> each.number < next.number && !each.hasRun() && each.isPlainQuery())
                .toList();
    }

    /** Forgets the unnamed statement and portal, as a simple query does. */
    void dropUnnamed() {
        statements.remove("");
        portals.remove("");
    }

    /** The number of portals that have been bound so far. */
    long portalCount() {
        return portalCount;
    }

    /** Closes the portals that were bound after {@link #portalCount} had a value. */
    void closePortalsFrom(long count) {
        portals.values().removeIf(portal -> portal.number >= count);
    }

    void describe(BodyReader body) {
        boolean portal = isPortal(body.letter());
        String name = body.text();
        if (!portal) {
            add(PgMessage.of('D', 'S', name.isEmpty() ? statement(name).name : name), Routing.RELAYED);
        } else if (!name.isEmpty() && !portals.containsKey(name)) { // It may be a cursor.
            add(PgMessage.of('D', 'P', name), Routing.RELAYED);
        } else if (portal(name).sql().kind().isLocal()) {
            add(PgMessage.of('n'), Routing.CANNED);
        } else {
            rebind(portal(name));
            add(PgMessage.of('D', 'P', ""), Routing.RELAYED);
        }
    }

    void close(BodyReader body) {
        boolean portal = isPortal(body.letter());
        String name = body.text();
        if (portal) {
            portals.remove(name);
            add(PgMessage.of('3'), Routing.CANNED);
        } else {
            PreparedQuery closed = statements.remove(name);
            queue.add(new Queued(PgMessage.of('C', 'S', name), Routing.RELAYED, () -> restore(name, closed)));
        }
    }

    private static boolean isPortal(char kind) {
        if (kind != 'P' && kind != 'S') {
            throw new SqlError("08P01", "invalid message subtype " + (int) kind);
        }
        return kind == 'P';
    }

    /** Queues one statement of a simple query. */
    QueryPortal simple(SqlStatement sql) {
        QueryPortal portal = new QueryPortal("", new PreparedQuery("", sql, NO_TYPES), NO_PARAMETERS, portalCount++);
        if (!sql.kind().isLocal()) {
            parse(portal.query, Routing.HIDDEN);
            rebind(portal);
            add(PgMessage.of('D', 'P', ""), Routing.RELAYED);
        } else if (sql.length() > 1 || sql.word(0).equals("start")) { // PostgreSQL checks the syntax.
            parse(portal.query, Routing.HIDDEN);
        }
        return portal;
    }

    /** Queues a fast-path call. */
    QueryPortal call(SqlStatement sql, byte[] binding) {
        QueryPortal portal = new QueryPortal("", new PreparedQuery(REPARSED, sql, NO_TYPES), binding, portalCount++);
        rebind(portal);
        return portal;
    }

    private void rebind(QueryPortal portal) {
        if (bound == portal) {
            return;
        }
        String name = portal.query.name;
        if (statements.get(name) != portal.query) {
            name = REPARSED;
            add(PgMessage.of('C', 'S', name), Routing.HIDDEN);
            add(portal.query.parseAs(name), Routing.HIDDEN);
        }
        add(PgMessage.of('B', "", name, portal.binding), Routing.HIDDEN);
        bound = portal;
    }

    /** The queued messages that PostgreSQL must answer. */
    List<PgMessage> messages() {
        List<PgMessage> messages = new ArrayList<>();
        for (Queued each : queue) {
            if (each.routing != Routing.CANNED) {
                messages.add(each.message);
            }
        }
        return messages;
    }

    /** The queued messages, followed by the execution of a portal. */
    List<PgMessage> executing(QueryPortal portal) {
        rebind(portal);
        List<PgMessage> messages = messages();
        messages.add(PgMessage.EXECUTE);
        return messages;
    }

    /** Sends the replies to the queued messages, and returns the remaining replies. An error is left to the caller. */
    List<PgMessage> relay(Evaluation result) {
        List<PgMessage> replies = new ArrayList<>();
        int answered = 0;
        for (PgMessage reply : result.replies) {
            answered = sendCanned(answered);
            char type = reply.type();
            if (type == 'S' || type == 'N') {
                client.accept(reply);
            } else if (answered == queue.size()) {
                replies.add(reply);
            } else {
                if (queue.get(answered).routing == Routing.RELAYED) {
                    client.accept(reply);
                }
                answered += type == 't' ? 0 : 1; // A ParameterDescription is followed by a second reply.
            }
        }
        queue.subList(0, sendCanned(answered)).clear();
        discard();
        return replies;
    }

    private int sendCanned(int from) {
        int next = from;
        for (; next < queue.size() && queue.get(next).routing == Routing.CANNED; next++) {
            client.accept(queue.get(next).message);
        }
        return next;
    }

    /** Drops the queued messages as if the client had not sent them. */
    void discard() {
        for (int i = queue.size() - 1; i >= 0; i--) {
            queue.get(i).undo.run();
        }
        queue.clear();
        bound = null;
    }
}
