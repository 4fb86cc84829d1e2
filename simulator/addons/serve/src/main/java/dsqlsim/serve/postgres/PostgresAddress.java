package dsqlsim.serve.postgres;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.base.Splitter;
import java.net.URI;
import java.net.URISyntaxException;
import java.net.URLDecoder;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** The place of a PostgreSQL database, with the credentials for it. A host that starts with a slash is the directory of a Unix socket. */
public record PostgresAddress(String host, int port, String database, String user, String password) {
    private static final String EXPECTED =
            "expected a URL such as postgresql://postgres:secret@localhost:5432/postgres";

    /** Reads a libpq or JDBC URL. An invalid one throws an {@link IllegalArgumentException} that does not repeat it. */
    public static PostgresAddress parse(String url, String defaultPassword) {
        URI uri;
        try {
            uri = new URI(url.replaceFirst("^jdbc:", ""));
        } catch (URISyntaxException e) {
            throw new IllegalArgumentException(EXPECTED, e);
        }
        if (uri.getHost() == null
                || uri.getPort() > 65_535
                || !String.valueOf(uri.getScheme()).matches("postgres(ql)?")) {
            throw new IllegalArgumentException(EXPECTED);
        }
        Map<String, String> parts = new LinkedHashMap<>(Map.of("user", "postgres", "password", defaultPassword));
        if (uri.getRawUserInfo() != null) {
            List<String> credentials = Splitter.on(':').limit(2).splitToList(uri.getRawUserInfo());
            parts.put("user", decoded(credentials.get(0)));
            if (credentials.size() > 1) {
                parts.put("password", decoded(credentials.get(1)));
            }
        }
        for (String parameter :
                Splitter.on('&').omitEmptyStrings().split(uri.getRawQuery() == null ? "" : uri.getRawQuery())) {
            List<String> pair = Splitter.on('=').limit(2).splitToList(parameter);
            parts.put(pair.get(0), decoded(pair.get(pair.size() - 1)));
        }
        if (parts.getOrDefault("sslmode", "").matches("require|verify-.*")) {
            throw new IllegalArgumentException(
                    "dsqlsim connects to PostgreSQL without TLS, so sslmode cannot require it");
        }
        String database = uri.getPath().length() > 1 ? uri.getPath().substring(1) : "postgres";
        return new PostgresAddress(
                uri.getHost(),
                uri.getPort() < 0 ? 5432 : uri.getPort(),
                database,
                parts.get("user"),
                parts.get("password"));
    }

    private static String decoded(String text) {
        return URLDecoder.decode(text.replace("+", "%2B"), UTF_8);
    }

    PostgresAddress in(String otherDatabase) {
        return new PostgresAddress(host, port, otherDatabase, user, password);
    }

    /** The address without the password. */
    @Override
    public String toString() {
        return user + "@" + host + ":" + port + "/" + database;
    }
}
