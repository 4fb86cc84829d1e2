package dsqlsim.serve;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.base.Splitter;
import com.google.common.io.Resources;
import dsqlsim.serve.VirtualCluster.VirtualClient;
import dsqlsim.serve.protocol.PgMessage;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Statements of several sessions, one on each line: {@code A: statement => result}. The result is the rows, the tag or the SQLSTATE.
 * Without one, the statement must succeed. Without a session's letter, it runs in a new session. {@code B(app):} logs in as a role.
 */
record SessionScript(String title, List<String> lines) {
    private static final Pattern LINE = Pattern.compile("(?:([A-Z])(?:\\((\\w+)\\))?: )?(.*?)(?: => (.*))?");

    /** Reads scripts, each of which starts with a line {@code # title}. */
    static List<SessionScript> readAll(String text) {
        return Splitter.on("\n# ")
                .omitEmptyStrings()
                .splitToStream("\n" + text)
                .map(script -> script.lines().filter(line -> !line.isBlank()).toList())
                .map(lines -> new SessionScript(lines.get(0), lines.subList(1, lines.size())))
                .toList();
    }

    static List<SessionScript> readResource(String name) throws IOException {
        return readAll(Resources.toString(Resources.getResource(SessionScript.class, name), UTF_8));
    }

    void run(VirtualCluster served) {
        Map<String, VirtualClient> clients = new LinkedHashMap<>();
        try {
            for (String line : lines) {
                Matcher parts = LINE.matcher(line);
                assertThat(parts.matches()).isTrue();
                VirtualClient client = clients.computeIfAbsent(
                        parts.group(1), name -> served.connect(0, parts.group(2) == null ? "admin" : parts.group(2)));
                if (parts.group(4) == null) {
                    client.run(parts.group(3));
                } else {
                    List<PgMessage> replies = client.exchange(PgMessage.of('Q', parts.group(3)));
                    assertThat(VirtualCluster.summary(replies))
                            .as(() -> line + " "
                                    + replies.stream()
                                            .filter(reply -> reply.type() == 'E')
                                            .map(reply -> reply.field('M'))
                                            .toList())
                            .isEqualTo(parts.group(4));
                }
                if (parts.group(1) == null) {
                    clients.remove(null).session.disconnect();
                }
            }
        } finally {
            clients.values().forEach(client -> client.session.disconnect());
        }
    }

    @Override
    public String toString() {
        return title;
    }
}
