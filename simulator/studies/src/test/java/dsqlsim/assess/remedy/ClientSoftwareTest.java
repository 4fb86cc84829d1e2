package dsqlsim.assess.remedy;

import static org.assertj.core.api.Assertions.assertThat;

import dsqlsim.assess.advice.Assessments;
import dsqlsim.assess.matrix.SystemFile;
import dsqlsim.assess.remedy.SystemChange.ChangeEffort;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A remedy names only the settings of the libraries whose workloads it changes. */
class ClientSoftwareTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            dsql-python           | dead-after | 5s  | , such as keepalives_idle and tcp_user_timeout in libpq
            [dsql-jdbc, hikaricp] | dead-after | 5s  | , such as socketTimeout in pgjdbc
            dsql-node-postgres    | dead-after | 5s  | ''
            dsql-python           | max-age    | 60s | , such as max_lifetime in psycopg_pool
            dsql-jdbc             | max-age    | 60s | ''
            pgx                   | max-age    | 60s | , such as MaxConnLifetime in pgxpool
            dsql-sqlx             | wait       | 2s  | ''
            """)
    void theExampleFitsTheLibrary(String client, String key, String value, String example) {
        SystemFile system = Assessments.system("""
                dsqlsim: 1
                topology: {architecture: dsql-single-region, regions: [eu-west-1]}
                workload:
                  - {name: changed, arrivals: 5/s, transactions: {writes: 1}, client: %s}
                  - {name: other, arrivals: 5/s, transactions: {writes: 1}, client: hikaricp}
                objectives: {zone: {rto: 60s}}
                """.formatted(client));
        SystemChange change = SystemChange.ofWorkloads(
                "A change",
                ChangeEffort.CLIENT,
                each -> each.name().equals("changed"),
                each -> SystemFile.section(each, "connections").put(key, value));
        String setting =
                RealSetting.changedBy(system, List.of(change)).getFirst().name();

        assertThat(RealSetting.names(system, List.of(change))).containsExactly(setting + example);
    }
}
