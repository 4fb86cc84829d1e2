package dsqlsim.serve;

import static dsqlsim.serve.KeptClustersTest.connect;
import static dsqlsim.serve.KeptClustersTest.sql;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the logins that are refused by default, because they would give wrong answers. */
@Tag("slow")
class LoginDefaultsTest {
    @TempDir
    Path folder;

    /** Returns the role of a new session, or the SQLSTATE and message of its refusal. */
    private static String login(ServeProcess server, String database, String... parameters) {
        try (Connection connection = connect(server, database, parameters)) {
            return sql(connection, "select current_user");
        } catch (SQLException e) {
            return e.getSQLState() + " " + e.getMessage();
        }
    }

    @Test
    void anUnknownUserIsRefusedOnceARoleExists() throws Exception {
        try (ServeProcess server = ServeProcess.light(folder, "--fast");
                Connection admin = connect(server, "postgres")) {
            assertThat(login(server, "postgres", "user=Reporting")).isEqualTo("admin");
            sql(admin, "create role reporting with login");
            assertThat(login(server, "postgres", "user=Reporting")).startsWith("28000");
            assertThat(login(server, "postgres", "user=reporting")).isEqualTo("reporting");
            assertThat(login(server, "postgres", "user=x", "options=-c%20dsqlsim.allow=login-role"))
                    .isEqualTo("admin");
            assertThat(login(server, "postgres", "user=x", "options=-c%20dsqlsim.allow=all"))
                    .isEqualTo("admin");
        }
    }

    @Test
    @Tag("long")
    void aDroppedRoleIsRefusedAlsoAfterARestartUntilAReset() throws Exception {
        String[] flags = {"--fast", "--data=" + folder.resolve("data")};
        try (ServeProcess server = ServeProcess.light(folder, flags);
                Connection admin = connect(server, "postgres")) {
            assertThat(sql(admin, "drop role if exists reporting")).isEqualTo("done");
            assertThat(login(server, "postgres", "user=reporting")).isEqualTo("admin");
            sql(admin, "create role reporting with login");
            assertThat(sql(admin, "drop role reporting")).isEqualTo("done");
            assertThat(login(server, "postgres", "user=reporting")).startsWith("28000");
            assertThat(sql(admin, "select count(*) from sys.iam_pg_role_mappings"))
                    .isEqualTo("0");
        }
        try (ServeProcess server = ServeProcess.light(folder, flags);
                Connection admin = connect(server, "postgres")) {
            assertThat(login(server, "postgres", "user=reporting")).startsWith("28000");
            sql(admin, "select dsqlsim.reset()");
            assertThat(login(server, "postgres", "user=reporting")).isEqualTo("admin");
        }
    }

    @Test
    @Tag("long")
    void aSecondDatabaseNameIsRefusedAlsoAfterARestart() throws Exception {
        String[] flags = {"--fast", "--data=" + folder.resolve("data")};
        try (ServeProcess server = ServeProcess.light(folder, flags)) {
            for (String name : new String[] {"postgres", "admin", "shop_dev", "template1", "shop_dev", "postgres"}) {
                assertThat(login(server, name)).isEqualTo("admin");
            }
            assertThat(login(server, "shop_test")).startsWith("55000").contains("shop_dev", "--isolate");
        }
        try (ServeProcess server = ServeProcess.light(folder, flags)) {
            assertThat(login(server, "shop_test")).startsWith("55000");
            assertThat(login(server, "shop_test", "options=-c%20dsqlsim.allow=login-database"))
                    .isEqualTo("admin");
            assertThat(login(server, "shop_dev")).isEqualTo("admin");
        }
    }
}
