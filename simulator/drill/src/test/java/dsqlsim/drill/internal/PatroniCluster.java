package dsqlsim.drill.internal;

import dsqlsim.testing.ExternalTool;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Two Patroni nodes with an asynchronous standby, one etcd member and HAProxy, all on loopback. */
final class PatroniCluster {
    /** Patroni's and HAProxy's timers, in seconds. */
    record Timers(int ttl, int loopWait, int retryTimeout, int inter, int fall, int rise) {}

    final int proxyPort = Sandbox.freePort();

    private final Sandbox sandbox;
    private final int[] ports = {Sandbox.freePort(), Sandbox.freePort()};
    private final int[] apiPorts = {Sandbox.freePort(), Sandbox.freePort()};
    private final Process[] agents = new Process[2];
    private int primary;

    static void requirePrograms() {
        ExternalTool.PATRONI.require(ExternalTool.find("patroni").isPresent()
                && ExternalTool.find("etcd").isPresent()
                && (ExternalTool.find("haproxy").isPresent() || new File("/usr/sbin/haproxy").exists()));
    }

    PatroniCluster(Sandbox sandbox, Timers timers) throws Exception {
        this.sandbox = sandbox;
        String store = "127.0.0.1:" + Sandbox.freePort();
        String peer = "http://127.0.0.1:" + Sandbox.freePort();
        sandbox.start(
                "etcd",
                "etcd",
                "--data-dir=etcd",
                "--listen-client-urls=http://" + store,
                "--advertise-client-urls=http://" + store,
                "--listen-peer-urls=" + peer,
                "--initial-advertise-peer-urls=" + peer,
                "--initial-cluster=default=" + peer);
        for (int node = 0; node < 2; node++) {
            Files.writeString(configuration(node), """
                    scope: drill
                    name: node%1$d
                    restapi: {listen: '127.0.0.1:%2$d', connect_address: '127.0.0.1:%2$d'}
                    etcd3: {host: '%3$s'}
                    watchdog: {mode: 'off'}
                    bootstrap:
                      dcs:
                        ttl: %4$d
                        loop_wait: %5$d
                        retry_timeout: %6$d
                        postgresql: {use_pg_rewind: true}
                      initdb: [no-sync, {locale: C}]
                      pg_hba: ['host all all 127.0.0.1/32 trust', 'host replication all 127.0.0.1/32 trust']
                    postgresql:
                      listen: '127.0.0.1:%7$d'
                      connect_address: '127.0.0.1:%7$d'
                      data_dir: %8$s/node%1$d
                      bin_dir: %9$s
                      pgpass: %8$s/pgpass%1$d
                      authentication: {superuser: {username: postgres}, replication: {username: replicator}}
                      parameters: {unix_socket_directories: '', shared_buffers: 32MB, wal_keep_size: 256MB}
                    """.formatted(
                            node,
                            apiPorts[node],
                            store,
                            timers.ttl,
                            timers.loopWait,
                            timers.retryTimeout,
                            ports[node],
                            sandbox.folder,
                            sandbox.postgresPrograms));
        }
        Files.writeString(sandbox.folder.resolve("haproxy.cfg"), """
                defaults
                  mode tcp
                  retries 2
                  timeout connect 4s
                  timeout client 30m
                  timeout server 30m
                listen primary
                  bind 127.0.0.1:%d
                  option httpchk GET /primary
                  http-check expect status 200
                  default-server inter %ds fall %d rise %d on-marked-down shutdown-sessions
                  server node0 127.0.0.1:%d check port %d
                  server node1 127.0.0.1:%d check port %d
                """.formatted(
                proxyPort, timers.inter, timers.fall, timers.rise, ports[0], apiPorts[0], ports[1], apiPorts[1]));
        sandbox.start("haproxy", "haproxy", "-db", "-n", "500", "-f", "haproxy.cfg");
        startAgent(0);
        Sandbox.await("the first node leads", () -> isPrimary(ports[0]));
        heal();
    }

    private Path configuration(int node) {
        return sandbox.folder.resolve("node" + node + ".yaml");
    }

    private void startAgent(int node) throws IOException {
        agents[node] =
                sandbox.start("node" + node, "patroni", configuration(node).toString());
    }

    private static boolean isPrimary(int port) throws Exception {
        return Sandbox.query(port, "SELECT pg_is_in_recovery()").equals("f");
    }

    void awaitKilledAgent() throws InterruptedException {
        agents[primary].waitFor();
    }

    /** Restarts a killed node, and waits until it streams and the proxy uses only the primary. */
    void heal() throws Exception {
        for (int node = 0; node < 2; node++) {
            if (agents[node] == null || !agents[node].isAlive()) {
                startAgent(node);
            }
        }
        String streams = "SELECT count(*) FROM pg_stat_replication WHERE state = 'streaming'";
        Sandbox.await("the standby streams", () -> {
            primary = 1 - primary;
            return isPrimary(ports[primary])
                    && Sandbox.query(ports[primary], streams).equals("1");
        });
        // The standby's agent must have finished its start, and be watching the lease.
        Path log = sandbox.log("node" + (1 - primary));
        int seen = Files.readString(log).length();
        Sandbox.await("the standby follows", () -> Files.readString(log).indexOf("no action", seen) >= 0);
        Sandbox.await(
                "the proxy has one server",
                () -> isPrimary(proxyPort) && !Sandbox.query(proxyPort, streams).equals("0"));
    }

    /** Waits for the next loop of the primary's agent. */
    void awaitLoop() throws Exception {
        Path log = sandbox.log("node" + primary);
        int seen = Files.readString(log).length();
        Sandbox.await("the agent's loop", () -> Files.readString(log).indexOf("the leader with the lock", seen) >= 0);
    }

    /** The processes of the primary: its database, and with {@code wholeMachine} also its agent. */
    List<ProcessHandle> primaryProcesses(boolean wholeMachine) throws IOException {
        List<ProcessHandle> all = new ArrayList<>(wholeMachine ? List.of(agents[primary].toHandle()) : List.of());
        all.addAll(sandbox.postgresProcesses("node" + primary));
        return all;
    }

    void switchOver() throws Exception {
        sandbox.start(
                        "patronictl",
                        "patronictl",
                        "-c",
                        configuration(primary).toString(),
                        "switchover",
                        "--force",
                        "--master",
                        "node" + primary,
                        "--candidate",
                        "node" + (1 - primary))
                .waitFor();
    }
}
