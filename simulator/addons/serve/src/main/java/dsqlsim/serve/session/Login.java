package dsqlsim.serve.session;

import com.google.common.base.Splitter;
import com.google.common.primitives.Longs;
import dsqlsim.serve.engine.SqlBackend;
import dsqlsim.serve.protocol.PgMessage;
import dsqlsim.serve.protocol.SqlError;
import dsqlsim.serve.summary.RequestOrigin;
import java.util.Arrays;
import java.util.Calendar;
import java.util.GregorianCalendar;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TimeZone;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Checks a login against the login rules, and finds the role under which the session runs. */
final class Login {
    static final String ADMIN = "admin";

    private static final int AUTHENTICATION_OK = 0;
    private static final int AUTHENTICATION_PASSWORD = 3;
    private static final String DATABASE = "postgres";
    /** The names to which tools connect if they are given none. */
    private static final Set<String> DEFAULT_DATABASES = Set.of(DATABASE, ADMIN, "template1");

    private static final Pattern SIGNING_TIME = Pattern.compile("(\\d{4})(\\d\\d)(\\d\\d)T(\\d\\d)(\\d\\d)(\\d\\d)Z");
    private static final long LIFETIME_SECONDS_MAX = 7 * 86_400;
    /** DSQL accepts a token for this long after it has expired. */
    private static final long GRACE_SECONDS = 5;

    /** Finds a role that a client has created, and tells whether IAM may log in as it. */
    private static final String ROLE = "select rolcanlogin and exists (select from information_schema.dsqlsim_iam"
            + " where role = r.oid) from pg_roles r where rolname = $1::name and not rolsuper"
            + " and pg_has_role(r.oid, 'member with admin option')";

    /** Returns a row if a client has created a role, also if it has been dropped since. */
    private static final String CREATED_ROLES = "select from pg_roles where not rolsuper and rolname !~ '^pg_'"
            + " and rolname <> session_user and pg_has_role(oid, 'member with admin option')"
            + " union all select from information_schema.dsqlsim_iam where role = 0 limit 1";

    private final ServedCluster cluster;
    private final RuleEnforcer enforcer;
    private final StartupPacket startup;
    private final ReplyBuffer replies;

    private boolean awaitsToken;
    private String role = ADMIN;

    Login(ServedCluster cluster, RuleEnforcer enforcer, StartupPacket startup, ReplyBuffer replies) {
        this.cluster = cluster;
        this.startup = startup;
        this.replies = replies;
        this.enforcer = enforcer;
    }

    RequestOrigin origin(int region, int session) {
        return new RequestOrigin(region, session, startup.user, startup.settings.getOrDefault("application_name", ""));
    }

    /** Checks the startup packet, and asks for the password if the rules need it. */
    void begin(boolean encrypted) {
        replies.encoding = startup.encoding;
        if (startup.negotiation() != null) {
            replies.add(startup.negotiation());
        }
        startup.allowed.forEach(names -> enforcer.turn(names, false));
        startup.enforced.forEach(names -> enforcer.turn(names, true));
        if (!encrypted) {
            enforcer.enforce("login-tls");
        }
        startup.ignored.forEach(name -> enforcer.checkStartupSetting(name, true));
        startup.settings.keySet().forEach(name -> enforcer.checkStartupSetting(name, false));
        awaitsToken = enforcer.rules().enforces("login-token");
        if (awaitsToken) {
            replies.add(PgMessage.of('R', AUTHENTICATION_PASSWORD));
            replies.flush();
        }
    }

    boolean awaitsToken() {
        return awaitsToken;
    }

    /** Takes the client's answer to the request for a password. */
    void authenticate(PgMessage message) {
        awaitsToken = false;
        if (message.type() != 'p') {
            throw SqlError.fatal("08P01", "expected password response, got message type " + (int) message.type());
        }
        checkToken(message.reader().text(), cluster.nowMicros() / 1_000_000);
    }

    /** The session's role. It is valid after {@link #finish}. */
    String role() {
        return role;
    }

    /** The settings with which the session's backend is opened. */
    Map<String, String> settings() {
        return BackendPool.withRole(startup.settings, role);
    }

    /** Checks the form, action and expiry of an IAM token. Its signature cannot be checked without the AWS key. */
    private void checkToken(String token, long nowSeconds) {
        Map<String, String> fields = new LinkedHashMap<>();
        for (String field : Splitter.on('&').split(token.substring(token.indexOf('?') + 1))) {
            List<String> parts = Splitter.on('=').limit(2).splitToList(field);
            fields.put(parts.get(0), parts.get(parts.size() - 1));
        }
        Long lifetime = Longs.tryParse(fields.getOrDefault("X-Amz-Expires", ""));
        String action = fields.get("Action");
        Matcher signed = SIGNING_TIME.matcher(fields.getOrDefault("X-Amz-Date", ""));
        if (!signed.matches() || lifetime == null || action == null || !fields.containsKey("X-Amz-Signature")) {
            refuse("login-token", "The password is not an IAM authentication token");
        } else if (lifetime > LIFETIME_SECONDS_MAX) {
            refuse("login-token", "X-Amz-Expires must be less than a week (in seconds), or " + LIFETIME_SECONDS_MAX);
        } else if (nowSeconds > epochSeconds(signed) + lifetime + GRACE_SECONDS) {
            refuse(
                    "login-token",
                    "Signature expired: the token was valid for " + lifetime + " s from " + signed.group());
        } else if (!action.equals(startup.user.equals(ADMIN) ? "DbConnectAdmin" : "DbConnect")) {
            refuse("login-token", "Wrong user to action mapping. user: " + startup.user + ", action: " + action);
        }
    }

    private static long epochSeconds(Matcher time) {
        int[] field = new int[time.groupCount()];
        Arrays.setAll(field, i -> Integer.parseInt(time.group(i + 1)));
        Calendar calendar = new GregorianCalendar(field[0], field[1] - 1, field[2], field[3], field[4], field[5]);
        calendar.setTimeZone(TimeZone.getTimeZone("UTC"));
        return calendar.getTimeInMillis() / 1000;
    }

    /** Checks the role and the database, accepts the client and returns its backend. Without roles, any user acts as admin. */
    SqlBackend finish() {
        if (!startup.user.equals(ADMIN)) {
            List<List<String>> found = cluster.backends.owner().query(ROLE, startup.user);
            if (found.isEmpty()) {
                checkUnknownUser();
            } else {
                if (!found.get(0).get(0).equals("t")) {
                    refuse("login-role", "The role \"" + startup.user + "\" needs LOGIN and an AWS IAM GRANT");
                }
                role = enforcer.rules().enforces("roles") ? startup.user : ADMIN;
            }
        }
        if (startup.database != null && !startup.database.equals(DATABASE)) {
            checkOtherDatabase(startup.database);
        }
        SqlBackend backend = cluster.backends.take(settings());
        replies.add(PgMessage.of('R', AUTHENTICATION_OK));
        backend.greeting().forEach(replies::add);
        return backend;
    }

    /** Must precede DDL that can drop the last role. Otherwise that role's user would act as admin afterwards. */
    static void rememberRoles(SqlBackend owner) {
        if (!owner.query(CREATED_ROLES).isEmpty()) {
            owner.run("call dsqlsim.remember_roles()");
        }
    }

    private void checkUnknownUser() {
        String reason = "The role \"" + startup.user + "\" does not exist";
        if (enforcer.rules().enforces("roles")
                && !cluster.backends.owner().query(CREATED_ROLES).isEmpty()) {
            withReason(
                    reason, () -> enforcer.enforceUnlessAllowed(enforcer.rules().get("login-role")));
        }
        refuse("login-role", reason);
    }

    /** All names lead to the same tables, so a second name would see and change the data of the first. */
    private void checkOtherDatabase(String name) {
        boolean chosen = !DEFAULT_DATABASES.contains(name);
        String first = cluster.databaseAlias();
        if (chosen && first != null && !first.equals(name)) {
            try {
                enforcer.enforceUnlessAllowed(
                        enforcer.rules().get("login-database").about(name));
            } catch (SqlError e) { // Many drivers print no hint.
                throw new SqlError(e.response()
                        .withField(
                                'M',
                                e.getMessage() + ", because it would share its tables with \"" + first
                                        + "\". With --isolate, dsqlsim serve gives each name its own database"));
            }
        }
        enforcer.enforce("login-database", name);
        if (chosen && first == null) {
            cluster.listener.databaseNamed(name);
            cluster.setDatabaseAlias(name);
        }
    }

    /** Throws a rule's error unless the rule is off. As in DSQL, the hint gives the reason. */
    private void refuse(String rule, String reason) {
        withReason(reason, () -> enforcer.enforce(rule));
    }

    private static void withReason(String reason, Runnable check) {
        try {
            check.run();
        } catch (SqlError e) {
            throw e.withHint(reason + ". " + e.response().field('H'));
        }
    }
}
