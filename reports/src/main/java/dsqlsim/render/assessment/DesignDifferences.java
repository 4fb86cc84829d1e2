package dsqlsim.render.assessment;

import dsqlsim.ledger.SettingScope;
import dsqlsim.render.assessment.ReviewTable.DesignRow;
import dsqlsim.render.document.ComposedReport.ReportText;
import dsqlsim.render.document.ReportTable;
import dsqlsim.render.narrative.DatabaseName;
import dsqlsim.report.AssessmentResult.AssessedArchitecture;
import dsqlsim.report.AssessmentResult.ClientGroup;
import dsqlsim.report.AssessmentResult.DesignPart;
import dsqlsim.report.AssessmentResult.StatedKey;
import dsqlsim.text.Figures;
import dsqlsim.words.ArchitectureNames;
import dsqlsim.words.Words;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The table of the inputs in which the designs of a review differ. */
final class DesignDifferences {
    /** The most attempts that a client can count, which a file writes as {@code unlimited}. */
    private static final int UNLIMITED = 65_535;

    private final List<ReviewColumn> columns;
    private final boolean oneLine;
    private final List<DesignRow> rows = new ArrayList<>();

    private DesignDifferences(List<ReviewColumn> columns, boolean oneLine) {
        this.columns = columns;
        this.oneLine = oneLine;
    }

    /** With {@code oneLine}, the entries of a cell share a line, as Markdown needs. */
    static ReportTable of(List<ReviewColumn> columns, boolean oneLine) {
        DesignDifferences table = new DesignDifferences(columns, oneLine);
        table.add("Database", each -> List.of(product(each)));
        table.add("Regions", DesignDifferences::regions);
        table.addClients(
                "Client", each -> each.libraries().isEmpty() ? "default" : String.join(" + ", each.libraries()));
        table.addClients("Retries", each -> each.attempts() > 1 ? retries(each) : "none");
        table.addClients("Endpoints", each -> String.join(", then ", each.endpoints()));
        table.addClients("Connections", each -> "a pool of " + each.pool());
        table.addClients("Timeout", each -> each.timeout() == null ? "none" : AssessmentWords.time(each.timeout()));
        table.add("Standby", each -> List.of(AssessmentWords.units(standby(each))));
        table.add("Operator", each -> labels(each, "operator"));
        table.add("Backups", each -> labels(each, "backups"));
        table.addKeys();
        return ReviewTable.sideBySide("Differences", "", columns, table.rows);
    }

    /** Returns the product's name. */
    static String product(AssessedArchitecture system) {
        return ArchitectureNames.capitalized(DatabaseName.of(system));
    }

    /** Returns the outcomes that clients retry, such as {@code conflicts (4 attempts)}. */
    static String retries(ClientGroup clients) {
        List<String> outcomes = new ArrayList<>(List.of("conflicts"));
        if (clients.retries() != null && clients.retries().errors()) {
            outcomes.add("errors");
        }
        if (clients.retries() != null && clients.retries().inDoubt()) {
            outcomes.add("commits in doubt");
        }
        return Words.listed(outcomes) + " (" + (clients.attempts() == UNLIMITED ? "unlimited" : clients.attempts())
                + " attempts)";
    }

    /** Adds a row, unless all designs have the same entries. */
    private void add(String title, Function<AssessedArchitecture, List<String>> entries) {
        if (columns.stream()
                        .map(each -> entries.apply(each.system()))
                        .distinct()
                        .count()
                > 1) {
            rows.add(new DesignRow(
                    new ReportText(title), each -> cell(title, each.system(), entries.apply(each.system()))));
        }
    }

    /** A setting that the architecture lacks gets a dash. */
    private ReportText cell(String title, AssessedArchitecture system, List<String> entries) {
        return entries.isEmpty()
                ? new ReportText(SettingScope.isForeign(title, system.name()) ? Figures.NONE : "not stated")
                : ReviewTable.entries(entries, oneLine);
    }

    /** Names the workloads only if they differ from each other. */
    private void addClients(String title, Function<ClientGroup, String> words) {
        add(
                title,
                system -> system.clients().stream().map(words).distinct().count() == 1
                        ? List.of(words.apply(system.clients().get(0)))
                        : system.clients().stream()
                                .map(each -> each.name() + ": " + words.apply(each))
                                .toList());
    }

    /** Adds a row for each stated key that differs. Workloads are matched by name, unless each design has only one. */
    private void addKeys() {
        boolean named =
                columns.stream().anyMatch(each -> each.system().clients().size() > 1);
        Function<StatedKey, String> title =
                each -> (named && each.workload() != null ? each.workload() + ": " : "") + each.key();
        columns.stream()
                .flatMap(each -> each.system().furtherKeys().stream())
                .map(title)
                .distinct()
                .forEach(key -> add(
                        key,
                        system -> system.furtherKeys().stream()
                                .filter(each -> title.apply(each).equals(key))
                                .map(StatedKey::value)
                                .toList()));
    }

    private static Stream<DesignPart> parts(AssessedArchitecture system, String kind) {
        return system.design().stream().filter(each -> each.kind().equals(kind));
    }

    private static List<String> labels(AssessedArchitecture system, String kind) {
        return parts(system, kind)
                .map(each -> AssessmentWords.units(each.label()) + (each.unbilled() ? " (no plan stated)" : ""))
                .distinct()
                .toList();
    }

    /** An older result has no parts, so it gives only the names. */
    private static List<String> regions(AssessedArchitecture system) {
        List<String> roles = parts(system, "database")
                .map(each -> each.region() + ": " + each.label())
                .toList();
        List<String> all = new ArrayList<>(roles.isEmpty() ? system.regions() : roles);
        if (system.witness() != null) {
            all.add(system.witness() + ": witness");
        }
        return all;
    }

    static boolean hasStandby(AssessedArchitecture system) {
        return parts(system, "standby").anyMatch(each -> each.region() != null);
    }

    static String standby(AssessedArchitecture system) {
        String places = parts(system, "standby")
                .map(each -> each.region() == null ? each.label() : each.region() + " at " + each.label())
                .distinct()
                .collect(Collectors.joining("; "));
        String means = String.join("; ", labels(system, "switch"));
        return places + (means.isEmpty() ? "" : ", reached " + means);
    }
}
