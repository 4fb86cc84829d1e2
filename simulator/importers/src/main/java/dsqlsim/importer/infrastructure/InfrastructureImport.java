package dsqlsim.importer.infrastructure;

import com.google.common.collect.Lists;
import com.google.common.collect.Maps;
import dsqlsim.importer.infrastructure.ResourceInventory.ResourceFate;
import dsqlsim.importer.infrastructure.SuppliedValues.AssumedReference;
import dsqlsim.run.conclude.Reproduction;
import dsqlsim.scenario.InvalidScenario;
import dsqlsim.scenario.Scenario;
import dsqlsim.yaml.Problem;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Translates the resources of an inventory into a scenario. It records their fates and its findings in the inventory. */
public final class InfrastructureImport {
    /**
     * The user's answers to what the files leave open.
     *
     * @param regionOrder the preferred order of DSQL's peers, which have no primary
     */
    public record ImportChoices(
            Optional<String> database,
            Optional<String> primary,
            Optional<String> dns,
            Optional<String> experiment,
            List<String> regionOrder) {}

    /** A scenario that loads, a sentence that describes its topology, and what changed in the scenario of {@code --into}. */
    public record ImportedSystem(String text, String topology, List<String> changes) {}

    private final ResourceInventory inventory;
    private final ImportChoices choices;
    private final Set<Problem> questions = new LinkedHashSet<>();

    public InfrastructureImport(ResourceInventory inventory, ImportChoices choices) {
        this.inventory = inventory;
        this.choices = choices;
    }

    /**
     * Returns a new scenario, or {@code base} with the infrastructure merged into it.
     *
     * @param input the name under which errors of the input as a whole are reported
     * @throws InvalidScenario with everything that the user must still supply
     */
    public ImportedSystem translate(String input, Optional<Scenario> base) throws InvalidScenario {
        SystemSketch sketch;
        try {
            sketch = topology(input);
        } catch (MissingInput e) {
            questions.addAll(inventory.refusals());
            questions.add(e.problem());
            throw new InvalidScenario(List.copyOf(questions));
        }
        DatabaseLinks links = new DatabaseLinks(sketch);
        attempt(links::read);
        if (!sketch.database.isDsql()) {
            attempt(() -> new AuroraSettings(sketch).translate(links));
        }
        DnsRecords dns = new DnsRecords(sketch);
        attempt(() -> dns.translate(choices.dns(), ScenarioMerge.homes(sketch, base)));
        attempt(links::checkForwarding);

        if (sketch.database.isDsql() && choices.primary().isEmpty()) {
            sketch.routing
                    .filter(each -> each.policy().equals("failover"))
                    .ifPresent(each -> sketch.moveFirst(
                            each.endpoints().keySet().iterator().next()));
        }
        attempt(() -> new BackupRules(sketch).translate());
        attempt(() -> {
            OutageAlarms alarms = new OutageAlarms(sketch, dns);
            inventory.all(ResourceKind.ALARM).forEach(each -> attempt(() -> alarms.translate(each)));
        });
        attempt(() -> ResourceChoice.among(
                        inventory.all(ResourceKind.EXPERIMENT),
                        List::of,
                        CloudResource::address,
                        "--experiment",
                        choices.experiment(),
                        inventory)
                .ifPresent(each -> new FisExperiment(sketch, each).translate(this::attempt)));
        ApplicationResources application = new ApplicationResources(sketch);
        attempt(application::translate);
        attempt(new ResiliencePolicies(sketch)::translate);
        questions.addAll(inventory.refusals());
        questions.addAll(inventory.deferredErrors(questions));
        attempt(() -> LoadBalancerTimers.translate(sketch, ScenarioMerge.homes(sketch, base)));
        if (questions.isEmpty()) {
            questions.addAll(inventory.supplied().unused());
        }
        if (!questions.isEmpty()) {
            throw new InvalidScenario(List.copyOf(questions));
        }
        stateAssumedReferences(sketch);
        ScenarioMerge merge = new ScenarioMerge(sketch, application, links, base);
        String topology = sketch.databaseName() + " in " + String.join(", ", sketch.endpoints())
                + sketch.witness.map(each -> ", with the witness " + each).orElse("");
        return new ImportedSystem(merge.text(input), topology, merge.changes());
    }

    /** Reports each assumed selection, and each reference to a simulated resource that was resolved by elimination. */
    private void stateAssumedReferences(SystemSketch sketch) {
        Map<String, CloudResource> byAddress = Maps.uniqueIndex(inventory.all(), CloudResource::address);
        inventory.supplied().assumedSelections().forEach((address, text) -> {
            CloudResource owner = byAddress.get(address);
            FindingKind.unverified(owner.kind())
                    .ifPresentOrElse(kind -> sketch.report(kind, owner, text), () -> sketch.approximate(owner, text));
        });
        for (AssumedReference each : inventory.supplied().assumed()) {
            if (inventory.fateOf(each.target()) != ResourceFate.IRRELEVANT) {
                sketch.approximate(
                        byAddress.get(each.owner()),
                        each.path() + " is assumed to mean " + each.target().address()
                                + ", because nothing else in the files fits (" + each.flag() + " states it)");
            }
        }
    }

    private SystemSketch topology(String input) {
        DsqlPeering dsql = new DsqlPeering(inventory);
        AuroraClusters aurora = new AuroraClusters(inventory);
        List<ImportedDatabase> databases = new ArrayList<>(dsql.databases());
        databases.addAll(aurora.databases());
        addRds(databases);
        ImportedDatabase database = ResourceChoice.among(
                        databases,
                        ImportedDatabase::clusters,
                        ImportedDatabase::describe,
                        "--database",
                        choices.database(),
                        inventory)
                .orElseThrow(() -> new MissingInput(
                        input,
                        0,
                        0,
                        "found no DSQL, Aurora or RDS for PostgreSQL database to import; add the file that declares it"
                                + inventory.databaseHints()));
        SystemSketch sketch = new SystemSketch(database, inventory);
        Lists.reverse(choices.regionOrder()).forEach(sketch::moveFirst);
        choices.primary().ifPresent(region -> {
            if (!database.regions().contains(region)) {
                throw new MissingInput(
                        "--primary " + region, 0, 0, "expected one of " + String.join(", ", database.regions()));
            }
            sketch.moveFirst(region);
        });
        if (database.isDsql()) {
            dsql.translate(sketch);
        } else if (RdsDatabases.isRds(sketch.firstCluster())) {
            RdsDatabases.translate(sketch);
        } else {
            aurora.translate(sketch, choices.primary().isPresent());
        }
        return sketch;
    }

    /** Offers the RDS databases only if no DSQL or Aurora database fits, because those are simulated more closely. */
    private void addRds(List<ImportedDatabase> databases) {
        List<CloudResource> all = RdsDatabases.find(inventory);
        String chosen = choices.database().orElse("");
        boolean isOffered = all.stream().anyMatch(each -> each.address().equals(chosen))
                || databases.stream()
                        .flatMap(each -> each.clusters().stream())
                        .noneMatch(each -> each.address().contains(chosen));
        for (CloudResource each : all) {
            if (isOffered) {
                databases.add(new ImportedDatabase(false, List.of(each), List.of(each.region())));
            } else {
                inventory.mark(
                        each,
                        ResourceFate.UNSUPPORTED,
                        "a scenario has one database; to import this one, add --database "
                                + Reproduction.quoted(each.address()));
            }
        }
    }

    /** Runs one independent step, so that the user sees the questions of all steps together. */
    private void attempt(Runnable step) {
        try {
            step.run();
        } catch (MissingInput e) {
            questions.add(e.problem());
        }
    }
}
