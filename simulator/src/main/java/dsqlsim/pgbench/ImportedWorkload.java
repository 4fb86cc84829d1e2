package dsqlsim.pgbench;

import dsqlsim.expression.Expression;
import dsqlsim.pgbench.ImportedTransaction.ImportedStep;
import dsqlsim.pgbench.TableLayout.ScenarioTable;
import java.math.BigDecimal;
import java.math.MathContext;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Writes the {@code tables} and {@code workload} sections of the imported scenario. */
final class ScenarioWriter {
    private static final Pattern UNPRINTABLE = Pattern.compile("[\\p{C}\\p{Zl}\\p{Zp}]");
    private static final int COMMENT_LENGTH_MAX = 200;
    private static final int NAME_LENGTH_MAX = 60;

    private final ImportOptions options;
    private final TableLayout layout;
    private final StringBuilder mix = new StringBuilder();
    private final List<String> names = new ArrayList<>();
    private double scriptWeights;
    private double transactionWeights;
    private double thinkMicros;

    ScenarioWriter(ImportOptions options, List<ScriptTranslator> scripts) {
        this.options = options;
        layout = new TableLayout(scripts.stream()
                .flatMap(each -> each.transactions.stream())
                .flatMap(each -> each.steps.stream())
                .toList());
        for (ScriptTranslator script : scripts) {
            List<ImportedTransaction> transactions = script.transactions.stream()
                    .filter(ImportedTransaction::hasStatement)
                    .toList();
            for (int i = 0; i < transactions.size(); i++) {
                transaction(
                        script,
                        transactions.get(i),
                        transactions.size() == 1 ? script.name : script.name + "-" + (i + 1));
            }
            scriptWeights += script.weight;
            transactionWeights += (double) script.weight * transactions.size();
            thinkMicros += transactions.isEmpty() ? 0 : script.weight * script.thinkMicros;
        }
    }

    boolean isEmpty() {
        return names.isEmpty();
    }

    String tables() {
        StringBuilder text = new StringBuilder();
        for (ScenarioTable table : layout.usedTables()) {
            String key = table.columns.isEmpty()
                    ? ""
                    : "key: [" + table.columns.stream().map(table::range).collect(Collectors.joining(", ")) + "]";
            text.append("  ").append(table.name).append(": {").append(key);
            text.append(table.indexOf == null ? "}" : ", index-of: " + table.indexOf + "}");
            text.append(table.columns.isEmpty() ? "" : "  # " + printable(String.join(", ", table.columns)))
                    .append('\n');
        }
        return text.isEmpty() ? "" : "tables:\n" + text;
    }

    String workload() {
        long think = Math.round(thinkMicros / transactionWeights);
        String load;
        if (!options.isClosedLoop()) {
            BigDecimal rate = new BigDecimal(options.rate() * transactionWeights / scriptWeights, new MathContext(9));
            load = "arrivals: " + rate.stripTrailingZeros().toPlainString() + "/s";
        } else if (think == 0) {
            load = "clients: " + options.clients();
        } else {
            load = "clients: {count: " + options.clients() + ", think: "
                    + (think % 1000 == 0 ? think / 1000 + "ms}" : think + "us}");
        }
        String retry = options.maxTries() == 1
                ? "none"
                : "{attempts: " + (options.maxTries() == 0 ? "unlimited" : String.valueOf(options.maxTries()))
                        + ", delay: 0ms}";
        return "workload:\n  - name: pgbench\n    " + load + "\n    connections: {pool: " + options.clients()
                + ", wait: never}\n    retry: " + retry + "\n    transactions:\n" + mix;
    }

    private void transaction(ScriptTranslator script, ImportedTransaction transaction, String wanted) {
        String name = uniqueName(wanted, names::contains);
        names.add(name);
        StringBuilder steps = new StringBuilder();
        StringBuilder uses = new StringBuilder();
        for (ImportedStep step : transaction.supportedSteps()) {
            String comment = printable(step.item().location() + ": " + step.item().text);
            steps.append("          # ")
                    .append(
                            comment.length() > COMMENT_LENGTH_MAX
                                    ? comment.substring(
                                                    0,
                                                    comment.offsetByCodePoints(
                                                            0, comment.codePointCount(0, COMMENT_LENGTH_MAX)))
                                            + "..."
                                    : comment)
                    .append('\n');
            String prefix = "          - ";
            for (Map.Entry<String, String> field : fields(step).entrySet()) {
                steps.append(prefix)
                        .append(field.getKey())
                        .append(": ")
                        .append(field.getValue())
                        .append('\n');
                uses.append(field.getValue()).append(' ');
                prefix = "            ";
            }
        }
        mix.append("      - name: ")
                .append(name)
                .append("\n        weight: ")
                .append(script.weight)
                .append('\n');
        mix.append(let(script.variables.bindings, uses))
                .append("        steps:\n")
                .append(steps);
    }

    /** Returns the bindings that the steps need, directly or through other bindings. */
    private static String let(Map<String, Expression> bindings, StringBuilder uses) {
        List<String> variables = new ArrayList<>(bindings.keySet());
        StringBuilder text = new StringBuilder();
        for (int i = variables.size() - 1; i >= 0; i--) {
            String name = variables.get(i);
            if (Pattern.compile("\\b" + Pattern.quote(name) + "\\b(?!\\()")
                    .matcher(uses)
                    .find()) {
                text.insert(0, "          " + name + ": " + bindings.get(name) + "\n");
                uses.append(bindings.get(name)).append(' ');
            }
        }
        return text.isEmpty() ? "" : "        let:\n" + text;
    }

    private Map<String, String> fields(ImportedStep step) {
        Map<String, String> fields = new LinkedHashMap<>();
        for (RowAccess access : step.accesses()) {
            layout.rows(step.item(), access).forEach(row -> fields.merge(access.verb(), row, (a, b) -> a + ", " + b));
        }
        if (step.work() != null) {
            fields.put("work", step.work());
        } else if (fields.isEmpty()) {
            fields.put(RowAccess.READ, "none");
        }
        if (step.times() != null) {
            fields.put("times", step.times().toString());
        }
        if (step.when() != null) {
            fields.put("when", step.when().toString());
        }
        return fields;
    }

    /** Turns any text into a name that a scenario accepts and that is not yet taken. */
    static String uniqueName(String wanted, Predicate<String> taken) {
        String base = wanted.replaceAll("[^A-Za-z0-9._-]", "_").replaceFirst("^(?![A-Za-z0-9])", "t");
        base = base.substring(0, Math.min(base.length(), NAME_LENGTH_MAX));
        String name = base;
        for (int i = 2; taken.test(name) || name.equalsIgnoreCase("null"); i++) {
            name = base + "_" + i;
        }
        return name;
    }

    static String caveats(List<String> caveats) {
        return caveats.isEmpty()
                ? ""
                : caveats.stream()
                        .map(each -> "  - '" + printable(each).replace("'", "''") + "'\n")
                        .collect(Collectors.joining("", "caveats:\n", ""));
    }

    private static String printable(String text) {
        return UNPRINTABLE.matcher(text).replaceAll("?");
    }
}
