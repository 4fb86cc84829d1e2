package dsqlsim.pgbench;

import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import net.sf.jsqlparser.parser.CCJSqlParser;
import net.sf.jsqlparser.parser.CCJSqlParserConstants;
import net.sf.jsqlparser.parser.CCJSqlParserUtil;
import net.sf.jsqlparser.parser.ParseException;
import net.sf.jsqlparser.parser.TokenMgrException;
import net.sf.jsqlparser.statement.Statement;

/** Parses one statement of a script with JSqlParser, after rejecting what that parser would misread and what could hide a write. */
final class SqlParser {
    /** Added to each variable name, because JSqlParser rejects variables that are named like keywords. */
    static final String VARIABLE_PREFIX = "v_";

    /** JSqlParser backtracks, so its time grows exponentially with the nesting depth. */
    private static final int DEPTH_MAX = 10;

    /** Words that can precede a parenthesis without being a function: keywords and type names. */
    private static final Set<String> SYNTAX = words(
            "all and any array as between bit by case cast char character conflict decimal distinct else except exists filter float from group having ilike in intersect interval is join lateral like limit materialized not numeric offset on or over returning row select set some then time timestamp timestamptz union using values varchar varying when where");

    /** Built-in functions that neither write, lock nor wait. */
    private static final Set<String> BUILT_IN = words(
            "abs age array_agg array_length array_to_string ascii avg bool_and bool_or btrim cardinality ceil ceiling char_length chr clock_timestamp coalesce concat concat_ws count current_timestamp currval date date_bin date_part date_trunc decode dense_rank div encode exp extract first_value floor format gen_random_uuid generate_series greatest initcap json_agg json_build_array json_build_object jsonb_agg jsonb_build_array jsonb_build_object jsonb_set lag last_value lastval lead least left length ln log lower lpad ltrim make_date make_interval max md5 min mod nextval now ntile nullif octet_length percentile_cont percentile_disc pg_backend_pid position power random rank regexp_replace repeat replace reverse right round row_number row_to_json rpad rtrim sha256 sign split_part sqrt statement_timestamp stddev string_agg strpos substr substring sum timezone to_char to_date to_hex to_json to_jsonb to_number to_timestamp transaction_timestamp translate trim trunc txid_current unnest upper uuid_generate_v4 uuidv4 uuidv7 variance version");

    private SqlParser() {}

    private static Set<String> words(String list) {
        return Set.of(list.split(" ", -1));
    }

    static Statement parse(String text, ScriptVariables variables) {
        checkCalls(SqlTokens.of(text).rest());
        String sql = withPlainVariables(text, variables);
        try {
            return parse(sql, false);
        } catch (UnsupportedSql e) {
            return parse(sql, true);
        }
    }

    private static Statement parse(String sql, boolean complex) {
        try {
            CCJSqlParser parser = CCJSqlParserUtil.newParser(sql).withAllowComplexParsing(complex);
            Statement statement = parser.SingleStatement();
            if (parser.getToken(1).kind != CCJSqlParserConstants.EOF) {
                throw syntaxError("unexpected '" + parser.getToken(1).image + "'");
            }
            return statement;
        } catch (ParseException
                | TokenMgrException
                | IllegalArgumentException
                | IllegalStateException
                | StackOverflowError e) {
            throw syntaxError(String.valueOf(e.getMessage()).lines().findFirst().orElse(""));
        }
    }

    private static UnsupportedSql syntaxError(String detail) {
        return new UnsupportedSql(
                "the SQL could not be parsed (" + detail.strip() + ")",
                "check for a missing semicolon, or " + UnsupportedSql.WRITE_STEPS);
    }

    private static void checkCalls(List<String> tokens) {
        int depth = 0;
        for (int i = 1; i < tokens.size(); i++) {
            depth += tokens.get(i).equals("(") ? 1 : tokens.get(i).equals(")") ? -1 : 0;
            if (depth > DEPTH_MAX) {
                throw new UnsupportedSql(
                        "parentheses are nested more than " + DEPTH_MAX + " deep", UnsupportedSql.WRITE_STEPS);
            }
            String name = tokens.get(i - 1);
            if (!tokens.get(i).equals("(")
                    || !(name.startsWith("\"") || Character.isLetter(name.charAt(0)) || name.startsWith("_"))) {
                continue;
            }
            boolean qualified = i > 2 && tokens.get(i - 2).equals(".");
            int before = i - (qualified ? 4 : 2);
            boolean namesColumns = before >= 0
                    && List.of("into", "as", "with", "recursive", "::", ")").contains(tokens.get(before));
            boolean known = (SYNTAX.contains(name) || BUILT_IN.contains(name))
                    && (!qualified || tokens.get(i - 3).equals("pg_catalog"));
            if (!known && !namesColumns) {
                throw new UnsupportedSql(
                        name + "() is not a known built-in function, so it may write, lock or wait",
                        UnsupportedSql.WRITE_STEPS);
            }
        }
    }

    /** Renames each variable, and unquotes {@code ':x'}, which pgbench substitutes too. */
    private static String withPlainVariables(String text, ScriptVariables variables) {
        StringBuilder sql = new StringBuilder();
        Matcher tokens = SqlTokens.TOKEN.matcher(text);
        int start = 0;
        while (tokens.find()) {
            String token = tokens.group();
            sql.append(text, start, tokens.start());
            if (token.matches(":[^:].*|':[\\p{L}_][\\p{L}\\p{N}_]*'")) {
                String name = token.replaceAll("[':]", "");
                char before = tokens.start() == 0 ? ' ' : text.charAt(tokens.start() - 1);
                if (Character.isLetterOrDigit(before) || before == '_') {
                    throw new UnsupportedSql(":" + name + " is part of a name", "write one script for each name");
                }
                variables.requireDefined(name);
                sql.append(" :").append(VARIABLE_PREFIX).append(name);
            } else {
                sql.append(
                        token.startsWith("'") ? token.replace('\\', '/') : token); // JSqlParser reads \' as an escape.
            }
            start = tokens.end();
        }
        return sql.toString();
    }
}
