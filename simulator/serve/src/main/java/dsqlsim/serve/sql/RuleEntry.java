package dsqlsim.serve.sql;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * One entry of {@code sql-rules.yaml}, whose header explains the keys.
 *
 * @param allowed matches the start of the parts that an allow list accepts; null for any other entry
 * @param offenders a query for the names of the objects that the rule's {@code catalogCount} counts, or null
 * @param strict true if the rule is in force only with {@code --strict-login}
 * @param inAll true if the name {@code all} includes the rule
 */
record RuleEntry(
        SqlRule rule,
        StatementPart part,
        List<String> needs,
        @Nullable Pattern allowed,
        @Nullable String offenders,
        boolean strict,
        boolean inAll) {

    static RuleEntry read(Map<?, ?> entry, Map<?, ?> sources) {
        Map<?, ?> source = (Map<?, ?>) sources.get(entry.get("source"));
        String offenders = (String) entry.get("offenders");
        boolean fixed = entry.get("source").equals("dsqlsim");
        SqlRule rule = new SqlRule(
                (String) entry.get("id"),
                (String) entry.get("sqlstate"),
                (String) entry.get("message"),
                entry.containsKey("match") ? Pattern.compile((String) entry.get("match")) : null,
                offenders == null ? (String) entry.get("catalog") : "select count(*) from (" + offenders + ") o",
                (String) source.get("name"),
                (String) source.get("checked"),
                fixed,
                (String) entry.get("lifted"));
        return new RuleEntry(
                rule,
                entry.get("part") instanceof String part
                        ? StatementPart.valueOf(part.toUpperCase(Locale.ROOT))
                        : StatementPart.STATEMENT,
                entry.get("needs") instanceof List<?> needs
                        ? needs.stream().map(String::valueOf).toList()
                        : List.of(),
                entry.get("allow") instanceof List<?> allowed
                        ? Pattern.compile(String.join(
                                "|", allowed.stream().map(String::valueOf).toList()))
                        : null,
                offenders,
                Boolean.TRUE.equals(entry.get("strict")),
                !fixed && !Boolean.FALSE.equals(entry.get("all")));
    }

    /** Returns true if the entry judges a statement by its text alone. */
    boolean judgesText() {
        return rule.pattern() != null && rule.catalogCount() == null;
    }

    /** Returns the rule, with its message filled in, if a part of a statement breaks it. */
    @Nullable
    SqlRule brokenBy(String text) {
        if (!needs.isEmpty() && needs.stream().noneMatch(text::contains)) {
            return null;
        }
        Matcher match = rule.pattern().matcher(text);
        if (!match.find() || allowed != null && allowed.matcher(text).lookingAt()) {
            return null;
        }
        return rule.hasName() ? rule.about(match.group("name")) : rule;
    }

    /** A query for one text: the number of offending objects, and a line with the name of each if they have names. */
    String census() {
        return offenders == null
                ? rule.catalogCount()
                : "select count(*) || coalesce(string_agg(chr(10) || name, ''), '') from (" + offenders + ") o (name)";
    }
}
