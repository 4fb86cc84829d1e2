package dsqlsim.refit;

import dsqlsim.architecture.Architecture;
import dsqlsim.architecture.Architecture.RegionSpan;
import dsqlsim.architecture.Topology;
import dsqlsim.fault.Fault;
import dsqlsim.ledger.RegionSet;
import dsqlsim.scenario.Architectures;
import dsqlsim.scenario.InvalidScenario;
import dsqlsim.scenario.Scenario;
import dsqlsim.service.Order.ScheduledOrder;
import dsqlsim.text.Figures;
import dsqlsim.vocabulary.Doubt;
import dsqlsim.vocabulary.WarningKind;
import dsqlsim.world.Geography;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A scenario file on an architecture, or the reason why it cannot move there. Every command changes an architecture through this class.
 * The sentences have the architecture as their implied subject.
 *
 * @param text the edited file, with the overrides of the original; null for the file's own architecture, and if it does not fit
 * @param scenario the system of the text in the original's experiment, which includes the omissions; null if it does not fit
 * @param edits a sentence for each change to the system
 * @param omissions a sentence for each fault, expectation or study that the text cannot hold
 * @param reason the reason why it does not fit; null if it does
 */
public record Port(
        Architecture architecture,
        String text,
        Scenario scenario,
        List<String> edits,
        List<String> omissions,
        String reason) {
    public Port {
        edits = List.copyOf(edits);
        omissions = List.copyOf(omissions);
    }

    /** Returns the ports to all architectures, the scenario's own first. None adds a region, because the user has not named it. */
    public static List<Port> all(Scenario original) {
        Architecture own = original.topology().design();
        return Stream.concat(Stream.of(own), Architectures.all().stream().filter(each -> !each.equals(own)))
                .map(each -> to(original, each, original.topology().places().fullRegionNames()))
                .toList();
    }

    /** Moves a scenario's file to an architecture, and adds the nearest region if that needs one. Its own architecture changes nothing. */
    public static Port to(Scenario original, Architecture architecture) {
        List<String> regions = original.topology().places().fullRegionNames();
        return to(
                original,
                architecture,
                architecture.span().several()
                        ? NearbyRegions.withSecond(regions, original.settings()).orElse(regions)
                        : regions);
    }

    private static Port to(Scenario original, Architecture architecture, List<String> regions) {
        if (architecture.name().equals(original.topology().design().name())) {
            return new Port(architecture, null, original, List.of(), List.of(), null);
        }
        Optional<String> misfit = misfit(original.topology().places(), architecture.span(), regions);
        if (misfit.isPresent()) {
            return refused(architecture, List.of(misfit.get()));
        }
        try {
            PortedFile file = new PortedFile(original, architecture, regions);
            Scenario scenario = inExperimentOf(original, file);
            List<String> problems = new ArrayList<>(scenario.broken());
            scenario.doubts().stream()
                    .filter(each -> each.kind() == WarningKind.IMPOSSIBLE_SYSTEM)
                    .map(Doubt::reason)
                    .forEach(problems::add);
            return problems.isEmpty()
                    ? new Port(architecture, file.text(), scenario, file.edits, file.omissions, null)
                    : refused(architecture, problems);
        } catch (InvalidScenario e) {
            return refused(
                    architecture,
                    e.problems().stream().map(each -> each.message()).toList());
        }
    }

    private static Optional<String> misfit(Geography places, RegionSpan span, List<String> regions) {
        int count = regions.size();
        if (count < span.least()) {
            return Optional.of("it needs " + Figures.counted(span.least(), "region") + "; the scenario has " + count);
        }
        if (count > span.most() && span.several()) {
            return Optional.of(
                    "it supports at most " + Figures.counted(span.most(), "region") + "; the scenario has " + count);
        }
        if (span.witness() && !span.needsWitness(count) && places.witness() >= 0) {
            return Optional.of("three peer regions have no witness; the scenario names one");
        }
        return span.needsWitness(count)
                        && places.witness() < 0
                        && RegionSet.witnessOf(regions).isEmpty()
                ? Optional.of("it needs a witness, and AWS lists no multi-region DSQL clusters in one of the regions")
                : Optional.empty();
    }

    private static Port refused(Architecture architecture, List<String> reasons) {
        return new Port(architecture, null, null, List.of(), List.of(), String.join("; ", reasons));
    }

    /**
     * Gives the ported system all faults and planned operations of the original, and the places that they name. A run then reports a fault as untested if it
     * hits nothing. The source stays the original, which reports name and replays port again.
     */
    private static Scenario inExperimentOf(Scenario original, PortedFile file) {
        Scenario ported = file.scenario;
        List<Fault> faults = original.faults().stream()
                .filter(each -> !file.replacedOrders.contains(each.id()))
                .map(each -> ported.faults().stream()
                        .filter(kept -> kept.id().equals(each.id()))
                        .findFirst()
                        .orElse(each))
                .toList();
        Topology topology = ported.topology();
        Geography before = original.topology().places();
        boolean addsRegion = topology.places().fullRegions() > before.fullRegions();
        boolean losesPlace = !addsRegion && !topology.places().regionNames().containsAll(before.regionNames());
        boolean keepsRates = ported.risk().isEmpty() == original.risk().isEmpty();
        List<ScheduledOrder> operations = new ArrayList<>(ported.around().operations());
        operations.addAll(file.untestedOperations);
        return ported.answered(operations).toBuilder()
                .topology(losesPlace ? topology.in(before) : topology)
                .faults(faults)
                .durationNanos(original.durationNanos())
                .expectations(original.expectations())
                .failureObjectives(original.failureObjectives())
                .risk(addsRegion && keepsRates ? ported.failures() : original.failures())
                .source(original.source().withStated(ported.source().stated()))
                .build();
    }

    /** Returns true if a move to an architecture gives some of a scenario's clients retries of conflicts. */
    public static boolean addsRetries(Scenario original, Architecture architecture) {
        return original.workloads().stream().anyMatch(each -> PortedClients.needsRetries(original, each, architecture));
    }

    /** Returns this port with a changed copy of its scenario. */
    public Port with(Scenario changed) {
        return new Port(architecture, text, changed, edits, omissions, reason);
    }

    /** Returns this port with another value of a model parameter. */
    public Port assuming(String parameter, String value) {
        return with(scenario.assuming(parameter, value));
    }

    public boolean fits() {
        return scenario != null;
    }

    /** Returns the edits as whole sentences. */
    public List<String> sentences() {
        return edits.stream()
                .map(each -> architecture.name() + " " + each + ".")
                .toList();
    }
}
