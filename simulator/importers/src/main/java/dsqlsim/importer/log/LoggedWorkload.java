package dsqlsim.importer.log;

import dsqlsim.importer.log.LoggedAttempt.AttemptEnding;
import dsqlsim.importer.log.StatementTemplate.KeyedRows;
import dsqlsim.importer.replay.ReplayTally;
import dsqlsim.importer.schema.SqlTable;
import dsqlsim.importer.script.ImportedMix;
import dsqlsim.importer.script.ImportedWorkload;
import dsqlsim.text.Figures;
import dsqlsim.yaml.YamlList;
import dsqlsim.yaml.YamlMap;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** The most frequent types of transaction in a log, as the {@code tables} and the {@code transactions} of a scenario. */
public final class LoggedWorkload implements ImportedMix {
    private static final int TYPES_MAX = 400;
    /** A type with a smaller share of the attempts gets shorter loops, which leaves room for more types. */
    private static final double RARE_SHARE = 0.02;

    private static final int ITERATIONS_OF_RARE_TYPES = 3;
    /** A scenario may have 1 MiB, and each of its workloads has a copy of the transactions. */
    private static final int TEXT_LENGTH_MAX = 280_000;
    /** Fewer transactions across the borders of the replay's windows change an abort rate by less than the fit tolerates. */
    private static final double CROSSING_SHARE_MAX = 0.02;

    /** All types, with the most frequent first. */
    public final List<ObservedType> types;
    /** The types that the scenario has. */
    public final Map<ObservedType, YamlMap> modelled = new LinkedHashMap<>();

    final LoggedTables tables;

    /** The key columns that are drawn uniformly, because their overall frequencies misrepresent their concurrent use. */
    public List<String> uniformColumns = List.of();

    private final LoggedLoad load;
    private final boolean showsAborts;
    private final Map<ObservedType, TypeSteps> steps = new LinkedHashMap<>();

    /** The tables whose rows are written or locked by different columns, so that equal rows can have different keys. */
    private final Set<SqlTable> ambiguousTables = new LinkedHashSet<>();

    /** The tables that the replay may have too few conflicts on, although it knows their keys. Each has the reason. */
    private final Map<SqlTable, String> undercountedTables = new LinkedHashMap<>();

    /** The types that mostly ran as one statement without BEGIN. */
    private final Set<ObservedType> bareTypes = new LinkedHashSet<>();

    private YamlMap tablesYaml = new YamlMap();

    public LoggedWorkload(LogTraffic traffic, boolean wholeSeconds, boolean showsAborts, List<String> caveats) {
        load = traffic.load;
        this.showsAborts = showsAborts;
        types = ObservedType.of(traffic.shapes.all());
        ComputedKeys.mark(types);
        Map<ObservedType, List<LoggedAttempt>> samples = new LinkedHashMap<>();
        Set<String> names = new LinkedHashSet<>();
        Map<String, Integer> uses = new LinkedHashMap<>();
        for (ObservedType type : types) {
            int number = uses.merge(type.description(), 1, Integer::sum);
            type.name = ImportedWorkload.uniqueName(
                    type.description() + (number == 1 ? "" : "-" + number), names::contains);
            names.add(type.name);
            if (samples.size() < TYPES_MAX && type.hasSupportedStep()) {
                samples.put(type, type.samples(load.retries()));
            }
        }
        samples.values().removeIf(List::isEmpty);
        List<LoggedAttempt> all = new ArrayList<>();
        samples.values().forEach(all::addAll);
        tables = new LoggedTables(all);
        samples.forEach((type, attempts) -> {
            boolean isRare = type.attempts() < RARE_SHARE * load.attempts;
            int iterations = isRare ? ITERATIONS_OF_RARE_TYPES : LoggedAttempt.OCCURRENCES_KEPT;
            steps.put(type, new TypeSteps(tables, attempts, wholeSeconds, iterations));
            long bare = attempts.stream()
                    .filter(each -> !each.hasBegin && each.executions.size() == 1)
                    .count();
            if (2 * bare > attempts.size()) {
                bareTypes.add(type);
            }
        });
        tables.name(caveats);
        Map<SqlTable, Set<String>> firstKeys = new LinkedHashMap<>();
        for (StatementTemplate template : traffic.templates.all()) {
            for (KeyedRows access : template.accesses) {
                if (access.locks()
                        && !access.inserts()
                        && !firstKeys
                                .computeIfAbsent(
                                        access.table(), any -> access.values().keySet())
                                .equals(access.values().keySet())) {
                    ambiguousTables.add(access.table());
                }
            }
        }
        findUndercountedTables(traffic, caveats);
        write();
    }

    private void findUndercountedTables(LogTraffic traffic, List<String> caveats) {
        List<String> crossing = new ArrayList<>();
        for (ObservedType type : types) {
            ReplayTally tally = type.replayed();
            boolean crosses = tally.crossingWindows > CROSSING_SHARE_MAX * tally.transactions;
            if (crosses && locking(type).findAny().isPresent()) {
                crossing.add(type.name);
            }
            if (crosses || traffic.gaps.hidesRaces(load.attempts)) {
                String reason = crosses
                        ? "the log was replayed in several windows"
                        : "statements failed on a lock or a duplicate key";
                locking(type).forEach(each -> undercountedTables.put(each.table(), reason));
            }
        }
        if (!crossing.isEmpty()) {
            caveats.add("the log was replayed in several windows, which misses conflicts of "
                    + ObservedType.listed(crossing) + "; import a shorter part of the log to count them");
        }
    }

    static Stream<KeyedRows> locking(ObservedType type) {
        return type.key.templates().stream()
                .flatMap(each -> each.accesses.stream())
                .filter(KeyedRows::locks);
    }

    TypeSteps steps(ObservedType type) {
        return steps.get(type);
    }

    /** Returns true if a type can have conflicts that the keys in the log do not show. */
    boolean hidesConflicts(ObservedType type) {
        return type.omittingStatement().isPresent() || hiddenConflicts(type).isPresent();
    }

    /** Returns the reason why a type can have more conflicts than in the scenario, although its statements are translated. */
    Optional<String> hiddenConflicts(ObservedType type) {
        if (type.replayed().omitsRows) {
            return Optional.of("the keys of some rows are unknown");
        }
        if (load.retries()
                && type.attempts() - type.retries() < 1
                && locking(type).anyMatch(each -> !each.inserts())) {
            return Optional.of("they run only as retries of other types, and a simulated retry repeats its own rows");
        }
        if (locking(type).anyMatch(each -> !each.inserts() && ambiguousTables.contains(each.table()))) {
            return Optional.of("rows of one table are written by different keys");
        }
        return locking(type)
                .map(each -> undercountedTables.get(each.table()))
                .filter(Objects::nonNull)
                .findFirst();
    }

    /** Returns an action that brings back the current result of {@link #write}. */
    Runnable snapshot() {
        Map<ObservedType, YamlMap> savedTypes = new LinkedHashMap<>(modelled);
        YamlMap savedTables = tablesYaml;
        List<String> savedColumns = uniformColumns;
        return () -> {
            modelled.clear();
            modelled.putAll(savedTypes);
            tablesYaml = savedTables;
            uniformColumns = savedColumns;
        };
    }

    /** Writes the tables and transactions with their current keys. */
    void write() {
        uniformColumns = tables.rank();
        tablesYaml = tables.yaml();
        modelled.clear();
        long length = 0;
        for (Map.Entry<ObservedType, TypeSteps> each : steps.entrySet()) {
            ObservedType type = each.getKey();
            YamlMap transaction = new YamlMap()
                    .put("name", type.name)
                    .put("weight", weight(type))
                    .putAll(each.getValue().yaml());
            transaction.comment("In the log: " + Figures.count(Math.round(type.attempts())) + " attempts"
                    + (showsAborts
                            ? ", " + Figures.share(type.endedBy(AttemptEnding.CONFLICT) / type.attempts())
                                    + " aborted by conflicts"
                            : ""));
            int size = transaction.toString().length();
            if (type.hasSupportedStep() && (modelled.isEmpty() || length + size <= TEXT_LENGTH_MAX)) {
                modelled.put(type, transaction);
                length += size;
            }
        }
    }

    /** Returns the number of transactions of a type. A retry is part of its transaction. */
    long weight(ObservedType type) {
        return Math.max(1, Math.round(type.attempts() - (load.retries() ? type.retries() : 0)));
    }

    /** Returns the modelled transactions per second. */
    public double rate() {
        return load.rate() * modelled.keySet().stream().mapToLong(this::weight).sum() / load.attempts;
    }

    @Override
    public List<String> bareStatements() {
        return modelled.keySet().stream()
                .filter(bareTypes::contains)
                .map(each -> each.name)
                .toList();
    }

    @Override
    public YamlMap tables() {
        return tablesYaml.copy();
    }

    @Override
    public YamlList transactions(int firstClient) {
        YamlList transactions = new YamlList();
        modelled.values().forEach(each -> transactions.add(each.copy()));
        return transactions;
    }

    @Override
    public double transactionsPerScript() {
        return 1;
    }

    @Override
    public long thinkMicros() {
        return load.thinkMicros();
    }
}
