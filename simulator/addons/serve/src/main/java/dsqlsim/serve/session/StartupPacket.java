package dsqlsim.serve.session;

import com.google.common.base.Splitter;
import dsqlsim.serve.protocol.BodyReader;
import dsqlsim.serve.protocol.PgMessage;
import dsqlsim.serve.protocol.SqlError;
import dsqlsim.serve.protocol.StartupCodes;
import dsqlsim.serve.sql.AllowedSettings;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The packet with which a client opens its session. */
final class StartupPacket {
    private static final Splitter OPTIONS = Splitter.onPattern("(?<!\\\\)\\s+").omitEmptyStrings();

    final Map<String, String> settings = new LinkedHashMap<>();

    /** The names of settings that dsqlsim leaves out. */
    final List<String> ignored = new ArrayList<>();

    /** The values of the option {@code dsqlsim.allow}: rules to turn off for this session. */
    final List<String> allowed = new ArrayList<>();
    /** The values of {@code dsqlsim.enforce}: rules to turn on afterwards. */
    final List<String> enforced = new ArrayList<>();

    String user = Login.ADMIN;
    /** The name of the database, or null if the packet has none. */
    @Nullable
    String database;

    /** The client's encoding, or null if it needs no conversion. */
    @Nullable
    ClientEncoding encoding;

    private final List<String> extensions = new ArrayList<>();
    private final int version;

    StartupPacket(int version, BodyReader body) {
        this.version = version;
        if (version >> 16 != 3) {
            throw SqlError.fatal("0A000", "unsupported frontend protocol; the server supports 3.0");
        }
        for (String name = body.text(); !name.isEmpty(); name = body.text()) {
            String value = body.text();
            if (name.startsWith("_pq_.")) {
                extensions.add(name);
            } else if (name.equals("options")) {
                OPTIONS.split(value).forEach(this::option);
            } else if (name.equals("user")) {
                user = value;
            } else if (name.equals("database")) {
                database = value;
            } else if (!name.equals("replication") || !value.matches("(?i)false|off|no|0")) {
                set(name, value);
            }
        }
    }

    private void option(String option) {
        String setting = option.replaceFirst("^-[c-]", "").replaceAll("\\\\(.)", "$1");
        int equals = setting.indexOf('=');
        if (equals > 0) {
            set(setting.substring(0, equals).replace('-', '_'), setting.substring(equals + 1));
        } else if (!setting.isEmpty()) {
            throw SqlError.fatal("42601", "invalid command-line argument for server process: " + option);
        }
    }

    private void set(String name, String value) {
        if (name.replace('-', '_').equals("amzn_cluster_id")) { // It selects the cluster behind PrivateLink.
            return;
        }
        if (name.equalsIgnoreCase("dsqlsim.allow") || name.equalsIgnoreCase("dsqlsim.enforce")) {
            (name.equalsIgnoreCase("dsqlsim.allow") ? allowed : enforced).add(value);
            return;
        }
        if (name.equalsIgnoreCase("client_encoding")) {
            encoding = ClientEncoding.named(value);
            if (encoding != null) {
                return;
            }
        }
        if (AllowedSettings.isIgnored(name, value)) {
            ignored.add(name);
            return;
        }
        AllowedSettings.require(name, value);
        settings.put(name.toLowerCase(Locale.ROOT), value);
    }

    /** The NegotiateProtocolVersion message if the client asked for more than version 3.0, else null. */
    PgMessage negotiation() {
        if (version == StartupCodes.PROTOCOL_3 && extensions.isEmpty()) {
            return null;
        }
        List<Object> parts = new ArrayList<>(List.of(StartupCodes.PROTOCOL_3, extensions.size()));
        parts.addAll(extensions);
        return PgMessage.of('v', parts.toArray());
    }
}
