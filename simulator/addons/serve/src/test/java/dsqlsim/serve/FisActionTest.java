package dsqlsim.serve;

import static org.assertj.core.api.Assertions.assertThat;

import dsqlsim.serve.VirtualCluster.VirtualClient;
import dsqlsim.serve.protocol.PgMessage;
import dsqlsim.serve.protocol.StartupCodes;
import org.junit.jupiter.api.Test;

/** The errors that one user reported from AWS FIS's connection failure on a real cluster. */
class FisActionTest {
    @Test
    void anOpenConnectionFailsAtItsNextUseAndANewOneIsRefused() {
        try (VirtualCluster served = new VirtualCluster("create table t (id int primary key)")) {
            VirtualClient peer = served.connect(1);
            VirtualClient warm = served.connect(0);
            VirtualClient writing = served.connect(0);
            writing.run("begin; insert into t values (1)");
            peer.run("select dsqlsim.fault('{connection-failure: {target: us-east-1, share: 100%}, for: 20s}')");
            assertThat(warm.sql("select 1")).as("before the onset").isEqualTo("1");
            served.pass(12 * VirtualCluster.SECOND);

            assertThat(warm.disconnected).isFalse();
            assertThat(warm.sql("select 1")).isEqualTo("XX000");
            assertThat(warm.disconnected).isTrue();
            assertThat(writing.sql("commit")).isEqualTo("XX000");
            assertThat(peer.sql("select count(*) from t")).isEqualTo("0");
            assertThat(VirtualCluster.summary(served.new VirtualClient(0)
                            .exchange(PgMessage.of(PgMessage.STARTUP, StartupCodes.PROTOCOL_3, "user", "admin", ""))))
                    .isEqualTo("08006");

            served.pass(10 * VirtualCluster.SECOND);
            assertThat(served.connect(0).sql("select 1")).isEqualTo("1");
        }
    }
}
