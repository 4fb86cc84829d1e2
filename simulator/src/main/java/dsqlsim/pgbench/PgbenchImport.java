package dsqlsim.pgbench;

import dsqlsim.pgbench.ImportItem.ImportFate;
import dsqlsim.scenario.InvalidScenario;
import dsqlsim.scenario.ScenarioReader;
import dsqlsim.yaml.Problem;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** The translation of a schema and pgbench scripts into a scenario. It reads texts only, and connects to no database. */
public final class PgbenchImport {
    /** The names of pgbench's built-in scripts. */
    public static final List<String> BUILTIN_SCRIPTS = BuiltinScripts.NAMES;

    private static final long DEFAULT_SECONDS = 60;

    /** An input file. {@code weight} is a script's share of the mix, and is ignored for a schema. */
    public record SqlFile(String name, String text, int weight) {
        /** Returns one of {@link #BUILTIN_SCRIPTS}. */
        public static SqlFile builtin(String name, int weight) {
            return new SqlFile(name, BuiltinScripts.text(name), weight);
        }
    }

    private final ImportOptions options;
    private final List<SourceItem> items = new ArrayList<>();
    private final ScenarioWriter writer;
    /** The isolation level that the scripts state; null if they state none. */
    private String isolation;

    /** Translates the scripts. pgbench's own tables are always defined, unless a schema replaces them. */
    public PgbenchImport(List<SqlFile> schemas, List<SqlFile> scripts, ImportOptions options) {
        this.options = options;
        SqlSchema schema = new SqlSchema();
        schemas.forEach(each -> split(each).forEach(new SchemaReader(schema)::read));
        SqlSchema standard = new SqlSchema();
        SourceSplitter.split("pgbench", BuiltinScripts.SCHEMA).forEach(new SchemaReader(standard)::read);
        standard.tables.forEach(schema.tables::putIfAbsent);
        List<ScriptTranslator> translated = new ArrayList<>();
        for (SqlFile script : scripts) {
            if (script.weight() == 0) {
                split(script).forEach(each -> each.irrelevant("the script has weight 0"));
            } else {
                String name = script.name().replaceFirst(".*[/\\\\]", "").replaceFirst("(?<=.)\\.[^.]*$", "");
                translated.add(new ScriptTranslator(name, script.weight(), schema, options, split(script)));
            }
        }
        translated.forEach(each -> chooseIsolation(each.isolationLevels));
        writer = new ScenarioWriter(options, translated);
    }

    private List<SourceItem> split(SqlFile file) {
        List<SourceItem> split = SourceSplitter.split(file.name(), file.text());
        items.addAll(split);
        return split;
    }

    private void chooseIsolation(Map<SourceItem, String> levels) {
        levels.forEach((item, level) -> {
            isolation = isolation == null ? level : isolation;
            if (!isolation.equals(level)) {
                item.unsupported("a scenario has one isolation level, and an earlier transaction uses " + isolation
                        + "; use one level in all scripts");
            }
        });
    }

    /** Returns every statement and meta-command of the input with its fate, in the order of the files. */
    public List<ImportItem> items() {
        return items.stream().map(SourceItem::result).toList();
    }

    /** Returns true if no statement of any script was translated. */
    public boolean isEmpty() {
        return writer.isEmpty();
    }

    /**
     * Returns the scenario, which has been validated.
     *
     * @param path the name under which errors in the scenario are reported
     * @param base a valid scenario whose tables and workload are replaced; null to start from nothing
     */
    public String scenario(String path, String base) throws InvalidScenario {
        BaseScenario scenario =
                new BaseScenario(base == null ? "# Written by dsqlsim import pgbench.\ndsqlsim: 1\n" : base);
        if (base == null || options.seconds() > 0) {
            scenario.replace(
                    "duration", "duration: " + (options.seconds() > 0 ? options.seconds() : DEFAULT_SECONDS) + "s\n");
        }
        if (isolation != null) {
            scenario.set("engine.isolation", isolation);
        }
        scenario.replace("tables", writer.tables());
        scenario.replace("workload", writer.workload());
        scenario.pointAtWorkload("pgbench");
        List<String> caveats = new ArrayList<>();
        for (ImportItem item : items()) {
            if (item.fate().compareTo(ImportFate.APPROXIMATED) >= 0) {
                caveats.add(item.located() + (item.fate() == ImportFate.UNSUPPORTED ? " (not imported)" : ""));
            }
        }
        scenario.replace("caveats", "");
        try {
            ScenarioReader.read(path, scenario.text(), List.of());
        } catch (InvalidScenario e) {
            for (Problem problem : e.problems()) {
                String expectation = scenario.disableExpectation(problem.line());
                if (expectation != null) {
                    caveats.add("the expectation " + expectation
                            + " was disabled, because it does not fit the imported workload");
                }
            }
        }
        scenario.replace("caveats", ScenarioWriter.caveats(caveats));
        return validated(path, scenario.text());
    }

    /** The user has not seen this text, so each error quotes its line. */
    private static String validated(String path, String text) throws InvalidScenario {
        try {
            ScenarioReader.read(path, text, List.of());
            return text;
        } catch (InvalidScenario e) {
            List<String> lines = text.lines().toList();
            throw new InvalidScenario(e.problems().stream()
                    .map(each -> new Problem(
                            path,
                            0,
                            0,
                            each.message()
                                    + (each.line() < 1 || each.line() > lines.size()
                                            ? ""
                                            : " (in '"
                                                    + lines.get(each.line() - 1).strip() + "')")))
                    .toList());
        }
    }
}
