package dsqlsim.serve.sql;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.io.Resources;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import org.snakeyaml.engine.v2.api.Load;
import org.snakeyaml.engine.v2.api.LoadSettings;

/** The rules in force. They are read from the resource {@code sql-rules.yaml}. */
public final class SqlRules {
    private final List<SqlRule> rules;

    private SqlRules(List<SqlRule> rules) {
        this.rules = List.copyOf(rules);
    }

    /** Reads all bundled rules. */
    public static SqlRules bundled() {
        Map<?, ?> file;
        try {
            String text =
                    Resources.toString(Resources.getResource(SqlRules.class, "/dsqlsim/serve/sql-rules.yaml"), UTF_8);
            file = (Map<?, ?>) new Load(LoadSettings.builder().build()).loadFromString(text);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        List<SqlRule> rules = new ArrayList<>();
        for (Object each : (List<?>) file.get("rules")) {
            Map<?, ?> rule = (Map<?, ?>) each;
            Map<?, ?> source = (Map<?, ?>) ((Map<?, ?>) file.get("sources")).get(rule.get("source"));
            rules.add(new SqlRule(
                    (String) rule.get("id"),
                    (String) rule.get("sqlstate"),
                    (String) rule.get("message"),
                    rule.containsKey("match") ? Pattern.compile((String) rule.get("match")) : null,
                    (String) rule.get("catalog"),
                    (String) source.get("name"),
                    (String) source.get("checked"),
                    rule.containsKey("fixed")));
        }
        return new SqlRules(rules);
    }

    /** Returns the rules without some of them. An unknown or fixed rule throws an {@link IllegalArgumentException}. */
    public SqlRules without(Collection<String> ids) {
        for (String id : ids) {
            SqlRule rule = find(id).orElseThrow(() -> new IllegalArgumentException("there is no rule '" + id + "'"));
            if (rule.fixed()) {
                throw new IllegalArgumentException(
                        "the rule '" + id + "' cannot be turned off, because dsqlsim cannot evaluate such statements");
            }
        }
        return new SqlRules(
                rules.stream().filter(each -> !ids.contains(each.id())).toList());
    }

    public List<SqlRule> all() {
        return rules;
    }

    /** The first rule that refuses a statement by its text, or null. */
    public SqlRule refusing(SqlStatement statement) {
        for (SqlRule rule : rules) {
            if (rule.pattern() != null
                    && rule.pattern().matcher(statement.normalized()).find()) {
                return rule;
            }
        }
        return null;
    }

    /** Throws the refusal of a rule that a session has found broken, unless the rule is turned off. */
    public void enforce(String id) {
        Optional<SqlRule> rule = find(id);
        if (rule.isPresent()) {
            throw rule.get().refusal();
        }
    }

    private Optional<SqlRule> find(String id) {
        return rules.stream().filter(each -> each.id().equals(id)).findFirst();
    }
}
