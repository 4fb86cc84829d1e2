package dsqlsim.serve;

import static org.assertj.core.api.Assertions.assertThat;

import dsqlsim.serve.VirtualCluster.VirtualClient;
import dsqlsim.serve.protocol.PgMessage;
import dsqlsim.sql.DialectRules;
import dsqlsim.sql.RuleEntry;
import dsqlsim.sql.SqlText;
import dsqlsim.sql.SqlToken;
import dsqlsim.sql.SqlToken.TokenType;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Rules follow meaning: other spellings of a refused statement are refused, and a name that is a rule's keyword is not. */
@Tag("slow")
class RuleSpellingsTest {
    private static final DialectRules RULES = DialectRules.bundled();

    /** Statements that DSQL accepts. The name takes the place of each #. */
    private static final String ORDINARY = """
            create table a (# text, b int)
            create table a (b int, # int not null default 0, c text, check ((# > 0)), unique (#), primary key (b, #))
            create table a (b text constraint # unique, # int references # (#))
            create table # (# int primary key)
            create table s.# (id int)
            alter table a add column # text
            alter table a add # int, add column if not exists # text
            alter table a alter column # set default 1, alter # drop not null
            alter table a drop column #
            alter table a rename column # to b
            alter table a rename b to #
            alter table a add constraint # check (# > 0) not valid
            alter table a add foreign key (#) references # (#) not valid
            alter table # add column b int
            create index async # on # (#)
            create unique index async on a (b, # nulls first, lower(#)) include (#) where # is not null
            create view # as select # from #
            create sequence # cache 1
            create schema #
            drop table #
            comment on column a.# is 'b'
            grant select (#) on # to r
            select #, a.#, (#), count(#), b as # from a where # = 1 group by # order by # desc for update
            select # from # join b # on #.id = 1 for key share
            select b from # where (# in (1)) and b = any (select # from a)
            with # (#) as (select 1) select # from #
            insert into # (#, b) values (1, 2) on conflict (#) do update set # = excluded.# returning #
            update # set # = 1, b = # where # = 2
            delete from # where # = 1 returning #
            copy # (#) from stdin
            create function a(# int) returns int language sql as 'select # from #'
            do 'declare # int; begin select # into # from a; update a set # = 1; end'
            """;

    private static VirtualCluster served;
    private static VirtualClient client;
    private static Set<String> keywords;

    @BeforeAll
    static void start() {
        served = VirtualCluster.fast(SqlRulesTest.SCHEMA);
        client = served.connect(0);
        keywords = keywords("true");
    }

    @AfterAll
    static void stop() {
        served.close();
    }

    private static Set<String> keywords(String condition) {
        return Set.of(client.sql("select word from pg_get_keywords() where " + condition)
                .split(" ", -1));
    }

    private static String respelled(String sql, UnaryOperator<String> word) {
        StringBuilder text = new StringBuilder();
        int copied = 0;
        for (SqlText statement : SqlText.split(sql)) {
            for (SqlToken token : statement.tokens()) {
                if (token.type() == TokenType.WORD
                        && !Character.isDigit(token.value().charAt(0))) {
                    text.append(sql, copied, token.from()).append(word.apply(token.value()));
                    copied = token.to();
                }
            }
        }
        return text + sql.substring(copied);
    }

    private static List<String> spellings(String sql) {
        Set<String> forms = new TreeSet<>();
        forms.add(respelled(sql, word -> "/* ; */\n" + word.toUpperCase(Locale.ROOT)));
        forms.add(respelled(sql, word -> keywords.contains(word) || word.equals("async") ? word : '"' + word + '"'));
        forms.add(sql.replaceAll("\\b(table|on|from|into|analyze|vacuum|truncate) (t|notes)\\b", "$1 public.$2")
                .replaceAll("\\b(create (?:\\w+ )?(?<!temp )(?:table|sequence|type)) a\\b", "$1 public.a")
                .replaceAll("\\b(pg_\\w+\\(|to_tsvector|set_config|box|money|bytea|int4_ops)", "pg_catalog.$1"));
        if (SqlText.split(sql).size() == 1 && sql.matches("(select|insert|merge|create materialized) .*")) {
            forms.add("explain (analyze, verbose) " + sql);
            if (!sql.startsWith("create")) {
                forms.add("with w (n) as materialized (select 1) " + sql);
                forms.add("explain analyze verbose with w as (values (1)), x as (table w) " + sql);
            }
            if (sql.startsWith("select")) {
                forms.add("((" + sql + "))");
            }
        }
        if (SqlText.split(sql).size() == 1 && sql.matches("(create|alter|truncate|lock|merge) (?!.*async).*")) {
            forms.add("do $body$ begin " + sql + "; end $body$");
        }
        forms.remove(sql);
        return List.copyOf(forms);
    }

    @Test
    @Tag("long")
    void everySpellingOfAnExampleBreaksItsRule() {
        List<String> missed = new ArrayList<>();
        SqlRulesTest.examples()
                .filter(example ->
                        !example[0].equals("") && !example[2].toString().contains("dsqlsim."))
                .forEach(example -> spellings((String) example[2]).forEach(sql -> {
                    String error = client.exchange(PgMessage.of('Q', "begin; " + sql)).stream()
                            .filter(reply -> reply.type() == 'E')
                            .map(reply -> reply.field('M') + " " + reply.field('H'))
                            .collect(Collectors.joining());
                    client.run("rollback");
                    if (!error.contains("--allow " + example[0] + ",")) {
                        missed.add(example[0] + ": " + sql + " => " + error);
                    }
                }));
        assertThat(missed).isEmpty();
    }

    @Test
    @Tag("long")
    void theWordsOfRulesAreOrdinaryNames() {
        Set<String> words = new TreeSet<>(List.of("bigserial", "int4", "temp", "pg_advisory_lock", "to_tsvector"));
        for (RuleEntry entry : RULES.entries()) {
            if (entry.pattern != null && !entry.fixed) {
                Pattern.compile("(?<![\\\\\\w<])[a-z]\\w+")
                        .matcher(entry.pattern.pattern())
                        .results()
                        .forEach(word -> words.add(word.group()));
            }
        }
        words.remove("ctid"); // No column can have the name of a system column.
        assertThat(words).hasSizeGreaterThan(150);
        Set<String> reserved = keywords("catcode in ('R', 'T')");
        List<String> refused = new ArrayList<>();
        for (String word : words) {
            for (String template : ORDINARY.lines().toList()) {
                // A table or CTE with the name of a built-in function reads like its call.
                if (word.startsWith("pg_") && template.contains("# (")) {
                    continue;
                }
                for (String name :
                        reserved.contains(word) ? List.of('"' + word + '"') : List.of(word, '"' + word + '"')) {
                    String sql = template.replace("#", name);
                    RULES.refusals(sql).forEach(each -> refused.add(each.rule().id + ": " + sql));
                }
            }
        }
        assertThat(refused).isEmpty();
    }

    /** Without PostgreSQL, a rule on the catalog may miss an offender, but must not invent one. */
    @Test
    void theOfflinePatternsAgreeWithTheCatalog() {
        List<String> statements = new ArrayList<>();
        for (String type : List.of(
                "int",
                "text[]",
                "int array",
                "timestamp(3) with time zone[]",
                "money",
                "pg_catalog.xml",
                "bit(3)",
                "point",
                "tsvector",
                "int4range",
                "oid",
                "jsonb",
                "jsonb unique",
                "bytea primary key",
                "interval unique",
                "text unique deferrable",
                "text default (array['a'])[1]",
                "int generated always as identity (cache 1)",
                "bigint generated always as identity (cache 65535)",
                "bigint generated always as identity (cache 65536)")) {
            statements.add("create table a (c " + type + ")");
        }
        statements.add("create index async on t (n, n, n, n, n, n, n, n)");
        statements.add("create index async on t (n, n, n, n, n, n, n, n, n)");
        for (String sql : statements) {
            String state = client.sql("begin; " + sql);
            client.run("rollback");
            assertThat(RULES.refusals(sql).stream()
                            .map(each -> each.rule().state)
                            .findFirst()
                            .orElse("accepted"))
                    .as(sql)
                    .isEqualTo(state.matches("[0-9A-Z]{5}") ? state : "accepted");
        }
    }
}
