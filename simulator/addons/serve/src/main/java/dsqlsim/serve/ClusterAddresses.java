package dsqlsim.serve;

import com.google.common.net.InetAddresses;
import dsqlsim.json.JsonObject;
import java.net.InetAddress;
import java.nio.file.Path;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;

/** Tells clients how to reach a served cluster: as text, as environment variables and as JSON. */
final class ClusterAddresses {
    private static final String URL_PREFIX = "DSQLSIM_URL_";

    /** Variables of libpq and other drivers that select another server, or a login or encryption that this one lacks. */
    private static final Set<String> REDIRECTING = Set.of(
            "PGHOSTADDR",
            "PGSERVICE",
            "PGSERVICEFILE",
            "PGSYSCONFDIR",
            "PGPASSFILE",
            "PGUSERNAME",
            "PGURL",
            "PGREQUIRESSL",
            "PGREQUIREAUTH",
            "PGREQUIREPEER",
            "PGCHANNELBINDING",
            "PGGSSENCMODE",
            "PGMINPROTOCOLVERSION",
            "PGTARGETSESSIONATTRS");

    private final String host;
    private final int firstPort;
    private final Path certificate;
    private final boolean needsToken;
    /** An IAM token for admin that lasts as long as DSQL allows. It has no character that the password of a URL must escape. */
    private final String token = "Action=DbConnectAdmin&X-Amz-Algorithm=AWS4-HMAC-SHA256&X-Amz-Date="
            + DateTimeFormatter.ofPattern("yyyyMMdd'T'HHmmss'Z'", Locale.ROOT).format(LocalDateTime.now(ZoneOffset.UTC))
            + "&X-Amz-Expires=604800&X-Amz-Signature=dsqlsim";

    private final Map<String, String> urls = new LinkedHashMap<>();

    /** The regions have consecutive ports. */
    ClusterAddresses(InetAddress address, int firstPort, List<String> regions, Path certificate, boolean needsToken) {
        this.needsToken = needsToken;
        this.firstPort = firstPort;
        this.certificate = certificate;
        host = address.isAnyLocalAddress() ? "127.0.0.1" : InetAddresses.toAddrString(address);
        String authority = host.contains(":") ? "[" + host + "]" : host;
        String login = needsToken ? "admin:" + token : "admin"; // Some clients read nothing but the URL.
        for (String region : regions) {
            urls.put(region, "postgresql://" + login + "@" + authority + ":" + (firstPort + urls.size()) + "/postgres");
        }
    }

    String text() {
        StringBuilder text = new StringBuilder("CA certificate: " + certificate + "\n");
        urls.forEach((region, url) -> text.append(region + "  " + url + "\n"));
        return text.toString();
    }

    private Map<String, String> variables() {
        Map<String, String> variables = new LinkedHashMap<>();
        variables.put("DATABASE_URL", urls.values().iterator().next());
        variables.put("DSQLSIM_URLS", String.join(",", urls.values()));
        urls.forEach((region, url) ->
                variables.put(URL_PREFIX + region.toUpperCase(Locale.ROOT).replaceAll("[^A-Z0-9]", "_"), url));
        variables.put("DSQLSIM_CA_CERT", certificate.toAbsolutePath().toString());
        variables.put("PGHOST", host);
        variables.put("PGPORT", String.valueOf(firstPort));
        variables.put("PGUSER", "admin");
        variables.put("PGPASSWORD", needsToken ? token : "dsqlsim"); // Some tools insist on a password.
        variables.put("PGDATABASE", "postgres");
        variables.put("PGSSLROOTCERT", certificate.toAbsolutePath().toString());
        return variables;
    }

    /** Returns an environment in which clients reach this cluster and no other server. */
    Map<String, String> environment(Map<String, String> inherited) {
        Map<String, String> environment = new LinkedHashMap<>(inherited);
        environment
                .keySet()
                .removeIf(
                        name -> REDIRECTING.contains(name) || name.startsWith("PGSSL") || name.startsWith(URL_PREFIX));
        String locale = System.getProperty("dsqlsim.lc-all"); // The launcher sets this if it has replaced LC_ALL.
        if (locale != null) {
            environment.compute("LC_ALL", (name, replaced) -> locale.isEmpty() ? null : locale);
        }
        environment.putAll(variables());
        return environment;
    }

    /** The content of the ready file. */
    JsonObject toJson() {
        JsonObject json = new JsonObject()
                .with("format", "dsqlsim-ready/1")
                .with("pid", ProcessHandle.current().pid())
                .with("url", urls.values().iterator().next())
                .with("ca-certificate", certificate.toAbsolutePath().toString());
        json.object("urls").putAll(urls);
        json.object("environment").putAll(variables());
        return json;
    }
}
