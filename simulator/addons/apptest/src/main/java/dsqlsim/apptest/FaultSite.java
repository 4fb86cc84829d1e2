package dsqlsim.apptest;

import com.google.common.base.Ascii;
import com.google.common.base.CharMatcher;
import dsqlsim.apptest.control.Actor;
import java.util.regex.Pattern;

/**
 * A statement or a commit of the application, identified by its text. Unlike a position, it is the same in runs with other timing.
 *
 * @param sender the actor, or the name that the threads of one pool share
 * @param sql the statement without its literals; for a commit, the last write before it
 * @param inInstance true if the sender belongs to a running {@link AppInstance}
 * @param background true if application code has started the sender
 * @param housekeeping true if a connection pool sends it to open or check a connection
 */
record FaultSite(
        String sender, String sql, boolean commit, boolean inInstance, boolean background, boolean housekeeping) {
    /** The sender of a statement that was under way when its instance crashed. No code sees its result. */
    static final String CRASHED = "(crashed)";

    private static final int SQL_CHARACTERS = 120;
    private static final Pattern LITERAL = Pattern.compile("'[^']*+'|(?<![\\w$])\\d[\\d.]*+");
    private static final Pattern LIST = Pattern.compile("\\?[?, ]*\\?");
    private static final Pattern USES_TABLES =
            Pattern.compile("(?i)(/\\*.*?\\*/ ?)?(select|insert|update|delete|with)\\b");

    /** The queries with which pools and object-relational mappers learn about the server. */
    private static final Pattern INSPECTS_SERVER =
            Pattern.compile("(?i)|show .*|select (version|current_\\w+)\\(\\)|select .* from pg_catalog\\..*");

    static FaultSite of(Actor sender, String sql, boolean commit) {
        return sender.hasCrashed()
                ? new FaultSite(CRASHED, sql, commit, false, true, false)
                : new FaultSite(
                        sender.role(),
                        sql,
                        commit,
                        sender.instance() != null,
                        sender.isAdopted(),
                        sender.isHousekeeping() || sql.isEmpty());
    }

    /** Removes the literals from a statement, because they can differ between runs. */
    static String template(String sql) {
        String text = CharMatcher.whitespace().trimAndCollapseFrom(sql, ' ');
        return LIST.matcher(LITERAL.matcher(text).replaceAll("?")).replaceAll("?");
    }

    /** Returns true if a fault of this type has an effect here. */
    boolean admits(FaultType type) {
        return type.strikesCommits() == commit
                && (inInstance || !type.needsInstance())
                && (type != FaultType.SCHEMA_CONFLICT
                        || USES_TABLES.matcher(sql).lookingAt());
    }

    /** Returns true if start code sends it only to learn the server's version or settings. */
    boolean inspectsServerAtStart() {
        return sender.endsWith(AppInstance.START_ROLE)
                && INSPECTS_SERVER.matcher(sql).matches();
    }

    /** Returns true if a pool or a mapper sends it by itself, so that it is no work of the application. */
    boolean isIncidental() {
        return housekeeping || inspectsServerAtStart();
    }

    @Override
    public String toString() {
        String text = sql.isEmpty() ? "(empty statement)" : Ascii.truncate(sql, SQL_CHARACTERS, "...");
        return sender + ": " + (commit ? "the commit of " : "") + text;
    }
}
