package dsqlsim.serve;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dsqlsim.serve.engine.InitScript;
import dsqlsim.serve.postgres.ScratchDatabase;
import dsqlsim.serve.sql.SqlRules;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class DumpAsInitScriptTest {
    private static final String DUMP = """
            \\restrict Ab1
            SET transaction_timeout = 0;
            SELECT pg_catalog.set_config('search_path', '', false);
            CREATE TABLE public.t (id integer NOT NULL, note text);
            COPY public.t (id, note) FROM stdin;
            \\.
            COPY public.t (id, note) FROM stdin;
            1\tit's; -- é😀
            2\t\\\\.
            \\.
            INSERT INTO public.t VALUES (3, '
            \\restrict x');
            ALTER TABLE ONLY public.t ADD CONSTRAINT t_pkey PRIMARY KEY (id);
            \\unrestrict Ab1
            """;

    @Test
    void theOutputOfPgDumpIsLoaded() {
        try (VirtualCluster served = new VirtualCluster(DUMP)) {
            assertThat(served.connect(0).sql("select * from t order by id"))
                    .isEqualTo("1|it's; -- é😀 2|\\. 3|\n\\restrict x");
        }
    }

    @Test
    void theRowsOfPsqlsCopyAreLoaded() {
        String script =
                "create table t (id int primary key, name text);\n\\COPY t(id, name)FROM STDIN WITH (FORMAT csv)\n1,it's\n\\.\n"
                        + "insert into t values (2, 'b') \\; insert into t values (3, 'c');";
        try (VirtualCluster served = new VirtualCluster(script)) {
            assertThat(served.connect(0).sql("select * from t order by id")).isEqualTo("1|it's 2|b 3|c");
        }
    }

    /** The forms of pg_dump 15 to 18 with --create, --clean, --disable-triggers and --statistics. */
    private static final String FOREIGN_DUMP = """
            -- PostgreSQL database dump
            \\restrict Ab1
            SET statement_timeout = 0;
            SET client_encoding = 'LATIN1';
            SET row_security = off;
            DROP DATABASE shop;
            CREATE DATABASE shop WITH TEMPLATE = template0 LOCALE_PROVIDER = builtin;
            \\unrestrict Ab1
            \\connect -reuse-previous=on "dbname='it''s'"
            ALTER TABLE ONLY public.t DROP CONSTRAINT t_pkey;
            CREATE SCHEMA public;
            CREATE EXTENSION IF NOT EXISTS absent WITH SCHEMA public;
            SET default_tablespace = fast_disk;
            CREATE TABLE public.t (
                id bigint CONSTRAINT id_given NOT NULL NO INHERIT, peer bigint, key uuid DEFAULT uuidv7(),
                twice bigint GENERATED ALWAYS AS ((id * 2)), name text COLLATE pg_catalog.pg_c_utf8, NOT NULL peer);
            BEGIN;
            ALTER TABLE public.t OWNER TO somebody;
            GRANT SELECT,MAINTAIN ON TABLE public.t TO reporting;
            ALTER TABLE ONLY public.t ADD CONSTRAINT t_pkey PRIMARY KEY (id);
            COMMIT;
            ALTER TABLE ONLY public.t ADD CONSTRAINT t_peer FOREIGN KEY (peer) REFERENCES public.t(id);
            ALTER TABLE public.t ADD CONSTRAINT small CHECK ((id < 0)) NOT ENFORCED;
            ALTER TABLE public.t DISABLE TRIGGER ALL;
            INSERT INTO public.t (id, peer, name) VALUES (1, 2, 'é');
            INSERT INTO public.t (id, peer) VALUES (2, 1);
            ALTER TABLE public.t ENABLE TRIGGER ALL;
            CREATE INDEX a ON public.t (peer);
            CREATE INDEX b ON public.t (name);
            ALTER TABLE public.t ENABLE ROW LEVEL SECURITY;
            CREATE POLICY p ON public.t USING (false);
            SELECT * FROM pg_catalog.pg_restore_relation_stats('version', '180000'::integer);
            """;

    @Test
    void aDumpOfAnotherServerIsLoadedWithOneWarningForEachKind() {
        try (VirtualCluster served = new VirtualCluster(FOREIGN_DUMP);
                ScratchDatabase second = ScratchDatabase.create(SharedPostgres.address())) {
            VirtualCluster.VirtualClient client = served.connect(0);
            assertThat(client.sql("select id, twice, name, key is null from t order by id"))
                    .isEqualTo("1|2|é|f 2|4|null|f");
            assertThat(client.sql("insert into t (id, peer) values (3, 9)")).isEqualTo("23503");
            assertThat(client.sql("insert into t (id) values (3)")).startsWith("23");

            List<String> warnings = new ArrayList<>();
            InitScript.run(second, "a.sql", FOREIGN_DUMP, SqlRules.bundled(), warnings::add);
            assertThat(String.join("\n", warnings))
                    .contains(
                            "a.sql:28: DSQL would refuse 2 statements (rule synchronous-index)",
                            "a.sql:6: skipped 3 statements for databases",
                            "a.sql:12: skipped 1 statement for extensions",
                            "a.sql:14: changed 1 statement from PostgreSQL 18",
                            "a.sql:14: changed 1 statement to use the collation C",
                            "a.sql:18: skipped 2 statements for owners and privileges",
                            "a.sql:30: skipped 2 statements for row-level security")
                    .doesNotContain("a.sql:10:", "a.sql:11:", "a.sql:32:");
        }
    }

    @Test
    void aScriptThatIsNoDumpMayLackOnlyRolesAndDatabases() {
        try (ScratchDatabase database = ScratchDatabase.create(SharedPostgres.address())) {
            List<String> warnings = new ArrayList<>();
            String script = "create database a;\n\\c a\ncreate table t (i int);"
                    + " grant all on t to nobody;\ncreate view v as select * from missing";
            assertThatThrownBy(() -> InitScript.run(database, "a.sql", script, SqlRules.bundled(), warnings::add))
                    .hasMessageStartingWith("a.sql:4: relation \"missing\" does not exist");
            assertThat(warnings).hasSize(2);
        }
    }

    @Test
    void errorsNameTheirLine() {
        Map<String, String> errors = Map.of(
                DUMP + "select nothing;",
                "a.sql:15: column \"nothing\" does not exist",
                "create table u (a int);\r\ncopy u from stdin;\r\n1\r\nx\r\n\\.\r\n",
                "a.sql:2: invalid input syntax for type integer: \"x\", in COPY u, line 2",
                "copy missing from stdin;\n1\n",
                "a.sql:1: relation \"missing\" does not exist",
                "select '\0'",
                "a.sql:1: the statement contains a NUL character",
                "copy u from stdin",
                "a.sql:1: COPY FROM STDIN needs a semicolon",
                "\\copy u from 'rows.csv'",
                "a.sql:1: \\copy works only with 'from stdin'",
                "\n\\i other.sql\nselect 1;",
                "a.sql:2: commands of psql are not supported");
        try (ScratchDatabase database = ScratchDatabase.create(SharedPostgres.address())) {
            errors.forEach((script, message) -> assertThatThrownBy(
                            () -> InitScript.run(database, "a.sql", script, SqlRules.bundled(), warning -> {}))
                    .hasMessageStartingWith(message));
        }
    }
}
