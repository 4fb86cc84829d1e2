package dsqlsim.report;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyOrder;
import dsqlsim.report.FaultResult.RecoveryRange;
import dsqlsim.report.OutageEvidence.DecidingWait;
import dsqlsim.report.RiskResult.BoundedFigure;
import dsqlsim.report.RiskResult.FailureSource;
import dsqlsim.report.RiskResult.RiskOfDesign;
import dsqlsim.report.RunResult.ScenarioSource;
import dsqlsim.words.FailureNames;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * The result of {@code assess}, and the content of its JSON file. Times are seconds, shares are 0..1, and paths are relative to the
 * folder of {@code --out}.
 *
 * @param format the version of the file format
 * @param scenario the scenario that was assessed
 * @param seed the seed of the assessment
 * @param version the version of dsqlsim
 * @param model the identifier of the simulation model
 * @param verdict {@code met} if the file's own architecture meets every objective, else {@code missed}
 * @param objectives the objectives that judge the rows
 * @param architectures the assessed architectures, with the file's own first
 * @param cells the result of each failure, by architecture and then by failure
 * @param findings the causes of missed objectives. Those of the file's own architecture come first, and the most harmful first.
 * @param recommendation the recommended changes; null if the file's own architecture needs no remedy, if every option still fails, and with
 *     {@code --until matrix}
 * @param margins the margins of the objectives that the architectures meet as they are
 * @param assumptions the decisions that the assessment made where the file is silent, a sentence each
 * @param notTested the subjects that the assessment does not cover
 * @param runs the number of simulations behind the result
 * @param reproduce the command that repeats the assessment
 * @param qualifications the findings of an import and the uncovered clock errors that limit the verdict, a sentence each
 * @param drills the drill of each row of the file's own architecture; left out if there are none
 * @param advice the options, attainable objectives and unjudged risks; left out of older results
 * @param cover the owner and date that the user gave; left out without either
 * @param baseline the changes since an earlier assessment; left out without one
 * @param partial what {@code --until} or {@code --only} left out; left out of a complete assessment
 */
@JsonPropertyOrder({
    "dsqlsim-assessment",
    "scenario",
    "seed",
    "version",
    "model",
    "verdict",
    "partial",
    "qualifications",
    "objectives",
    "architectures",
    "cells",
    "findings",
    "recommendation",
    "margins",
    "assumptions",
    "not-tested",
    "runs",
    "reproduce",
    "drills",
    "advice",
    "cover",
    "baseline"
})
public record AssessmentResult(
        @JsonProperty(value = "dsqlsim-assessment", required = true)
        int format,

        @JsonProperty(required = true) ScenarioSource scenario,
        @JsonProperty(required = true) long seed,
        @JsonProperty(required = true) String version,
        @JsonProperty(required = true) String model,
        @JsonProperty(required = true) Verdict verdict,
        @JsonProperty(required = true) List<StatedObjective> objectives,
        @JsonProperty(required = true) List<AssessedArchitecture> architectures,
        @JsonProperty(required = true) List<MatrixCell> cells,
        @JsonProperty(required = true) List<AssessmentFinding> findings,
        @JsonInclude(JsonInclude.Include.NON_NULL) RecommendedChanges recommendation,
        @JsonProperty(required = true) List<ParameterMargin> margins,
        @JsonProperty(required = true) List<String> assumptions,
        @JsonProperty(value = "not-tested", required = true) List<String> notTested,
        @JsonProperty(required = true) int runs,
        @JsonProperty(required = true) String reproduce,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) List<String> qualifications,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) List<CellDrill> drills,
        @JsonInclude(JsonInclude.Include.NON_NULL) AssessmentAdvice advice,
        @JsonInclude(JsonInclude.Include.NON_NULL) AssessmentCover cover,
        @JsonInclude(JsonInclude.Include.NON_NULL) BaselineChanges baseline,
        @JsonInclude(JsonInclude.Include.NON_NULL) PartialAssessment partial) {

    /** The version of the file that this program writes. */
    public static final int FORMAT = 1;

    public AssessmentResult {
        objectives = Frozen.list(objectives);
        architectures = Frozen.list(architectures);
        cells = Frozen.list(cells);
        findings = Frozen.list(findings);
        margins = Frozen.list(margins);
        assumptions = Frozen.list(assumptions);
        notTested = Frozen.list(notTested);
        qualifications = qualifications == null ? List.of() : Frozen.list(qualifications);
        drills = Frozen.list(drills);
    }

    /** Returns this result with the drills of its own architecture. A measured miss fails its cell, and a measured pass changes none. */
    public AssessmentResult withDrills(List<CellDrill> others) {
        return withDrills(others, "");
    }

    /** Returns the same, with the options that name the measurements appended to {@link #reproduce}. */
    public AssessmentResult withDrills(List<CellDrill> others, String options) {
        List<String> missed = others.stream()
                .filter(CellDrill::missed)
                .map(CellDrill::failure)
                .toList();
        List<MatrixCell> judged = cells.stream()
                .map(each ->
                        each.architecture.equals(own().name) && missed.contains(each.failure) ? each.missed() : each)
                .toList();
        List<AssessedArchitecture> columns = new ArrayList<>(architectures);
        if (!missed.isEmpty()) {
            columns.set(0, own().with(Verdict.MISSED, own().annualDowntime, own().failureRates));
        }
        return new AssessmentResult(
                format,
                scenario,
                seed,
                version,
                model,
                missed.isEmpty() ? verdict : Verdict.MISSED,
                objectives,
                columns,
                judged,
                findings,
                recommendation,
                margins,
                assumptions,
                notTested,
                runs,
                reproduce + options,
                qualifications,
                others,
                advice,
                cover,
                baseline,
                partial);
    }

    /** Returns this result with a cover and the changes since a baseline. Either may be null. */
    public AssessmentResult forReview(AssessmentCover itsCover, BaselineChanges changes) {
        return new AssessmentResult(
                format,
                scenario,
                seed,
                version,
                model,
                verdict,
                objectives,
                architectures,
                cells,
                findings,
                recommendation,
                margins,
                assumptions,
                notTested,
                runs,
                reproduce,
                qualifications,
                drills,
                advice,
                itsCover,
                changes,
                partial);
    }

    /**
     * The entries of the title block that only the user knows.
     *
     * @param owner the owner of the system; null if not given
     * @param date the date as the user wrote it; null if not given
     */
    public record AssessmentCover(String owner, String date) {}

    /**
     * The extent of an assessment that is not complete.
     *
     * @param stage the last stage that has ended
     * @param omitted the rows that {@code --only} left out
     */
    public record PartialAssessment(
            @JsonProperty(required = true) AssessmentStage stage,
            @JsonProperty(required = true) List<String> omitted) {
        public PartialAssessment {
            omitted = Frozen.list(omitted);
        }
    }

    /** Returns the last stage that has ended. */
    public AssessmentStage stage() {
        return partial == null ? AssessmentStage.END : partial.stage();
    }

    /** Returns the file's own architecture. */
    public AssessedArchitecture own() {
        return architectures.get(0);
    }

    /** Returns the title of a row. A fault of the file that has the name of a standard row is marked as the user's own. */
    public String title(String failure) {
        String standard = failure + FailureNames.STANDARD;
        return cells.stream().anyMatch(each -> each.failure().equals(standard))
                        || (partial != null && partial.omitted().contains(standard))
                ? failure + " (own)"
                : FailureNames.of(failure);
    }

    /** Returns the cells of one architecture. */
    public List<MatrixCell> column(String architecture) {
        return cells.stream()
                .filter(each -> each.architecture().equals(architecture))
                .toList();
    }

    /** Returns the findings on one architecture. */
    public List<AssessmentFinding> findingsOf(String architecture) {
        return findings.stream()
                .filter(each -> each.architecture().equals(architecture))
                .toList();
    }

    /** Returns this result with the annual downtime that a risk study found for its architectures. */
    public AssessmentResult withRisk(RiskResult risk) {
        List<AssessedArchitecture> estimated = new ArrayList<>();
        for (AssessedArchitecture each : architectures) {
            BoundedFigure downtime = risk.ran().stream()
                    .filter(design -> design.architecture().equals(each.name))
                    .map(RiskOfDesign::minutesAway)
                    .findFirst()
                    .orElse(null);
            estimated.add(each.with(each.verdict, downtime, downtime == null ? List.of() : risk.failures()));
        }
        return new AssessmentResult(
                format,
                scenario,
                seed,
                version,
                model,
                verdict,
                objectives,
                estimated,
                cells,
                findings,
                recommendation,
                margins,
                assumptions,
                notTested,
                runs,
                reproduce + " --risk",
                qualifications,
                drills,
                advice,
                cover,
                baseline,
                partial);
    }

    /**
     * One column of the matrix, with its figures in normal operation.
     *
     * @param name the name of the architecture
     * @param verdict the verdict on all its rows; null if no objective applies
     * @param regions the regions in which the database serves clients
     * @param witness the witness region; null if there is none
     * @param changes the changes to the file that this architecture needed
     * @param clients the clients of each workload
     * @param transactions each type of transaction in normal operation
     * @param cost US dollars per month; null if there is no estimate
     * @param commitP50 the median commit latency in seconds; null if no transaction writes
     * @param annualDowntime the expected minutes of downtime in a year; left out without {@code --risk}
     * @param facts the facts that only the user knows, and that entered an outage or a data loss
     * @param inputs the System, Load and Clients lines of a run's summary; left out up to 0.9.0.
     * @param design the means of recovery; left out of older results
     * @param failureRates the failure rates on which the annual downtime rests; left out without {@code --risk}
     * @param overwritesUpdates true if concurrent updates can overwrite each other without an error; left out otherwise
     * @param assumedProcessors the vCPUs of each instance, if the cost depends on them and the file states none; otherwise left out
     * @param billedInstances the number and size of the instances in the cost; left out for DSQL, and up to 0.12.0
     * @param furtherKeys the stated keys of the system that no other field holds; left out up to 0.12.0
     * @param priceRegion the region whose list price applies to the largest item of the cost; left out if the file states that price, and up to 0.12.0
     * @param leastCost the cost with the cheapest instances that carry the load; left out unless the file states no size, and that cost is lower
     * @param cases a cell for each target of each row, with only that target's figures; left out up to 0.14.0
     */
    @JsonPropertyOrder({
        "name",
        "verdict",
        "regions",
        "witness",
        "changes",
        "clients",
        "transactions",
        "cost",
        "commit-p50",
        "annual-downtime",
        "facts",
        "design",
        "inputs",
        "failure-rates",
        "overwrites-updates",
        "assumed-vcpus",
        "billed-instances",
        "further-keys",
        "price-region",
        "least-cost",
        "cases"
    })
    public record AssessedArchitecture(
            @JsonProperty(required = true) String name,
            Verdict verdict,
            @JsonProperty(required = true) List<String> regions,
            String witness,
            @JsonProperty(required = true) List<String> changes,
            @JsonProperty(required = true) List<ClientGroup> clients,
            @JsonProperty(required = true) List<TransactionType> transactions,
            Double cost,
            @JsonProperty("commit-p50") Double commitP50,

            @JsonProperty("annual-downtime") @JsonInclude(JsonInclude.Include.NON_NULL)
            BoundedFigure annualDowntime,

            @JsonInclude(JsonInclude.Include.NON_EMPTY) List<DecidingFact> facts,
            @JsonInclude(JsonInclude.Include.NON_EMPTY) List<DesignPart> design,
            @JsonInclude(JsonInclude.Include.NON_EMPTY) List<SummaryLine> inputs,

            @JsonProperty("failure-rates") @JsonInclude(JsonInclude.Include.NON_EMPTY)
            List<FailureSource> failureRates,

            @JsonProperty("overwrites-updates") @JsonInclude(JsonInclude.Include.NON_DEFAULT)
            boolean overwritesUpdates,

            @JsonProperty("assumed-vcpus") @JsonInclude(JsonInclude.Include.NON_NULL)
            Integer assumedProcessors,

            @JsonProperty("billed-instances") @JsonInclude(JsonInclude.Include.NON_NULL)
            String billedInstances,

            @JsonProperty("further-keys") @JsonInclude(JsonInclude.Include.NON_EMPTY)
            List<StatedKey> furtherKeys,

            @JsonProperty("price-region") @JsonInclude(JsonInclude.Include.NON_NULL)
            String priceRegion,

            @JsonProperty("least-cost") @JsonInclude(JsonInclude.Include.NON_NULL)
            Double leastCost,

            @JsonInclude(JsonInclude.Include.NON_EMPTY) List<MatrixCell> cases) {
        public AssessedArchitecture {
            regions = Frozen.list(regions);
            changes = Frozen.list(changes);
            clients = Frozen.list(clients);
            transactions = Frozen.list(transactions);
            facts = Frozen.list(facts);
            design = Frozen.list(design);
            inputs = Frozen.list(inputs);
            failureRates = Frozen.list(failureRates);
            furtherKeys = Frozen.list(furtherKeys);
            cases = Frozen.list(cases);
        }

        /** Returns the monthly cost, from the cheapest size to the simulated one. */
        public CostRange costRange() {
            return CostRange.of(leastCost, cost);
        }

        /** Returns true if some clients retry a commit in doubt. */
        public boolean canCommitTwice() {
            return clients.stream()
                    .anyMatch(each -> each.retries() != null && each.retries().inDoubt());
        }

        private AssessedArchitecture with(Verdict other, BoundedFigure minutes, List<FailureSource> rates) {
            return new AssessedArchitecture(
                    name,
                    other,
                    regions,
                    witness,
                    changes,
                    clients,
                    transactions,
                    cost,
                    commitP50,
                    minutes,
                    facts,
                    design,
                    inputs,
                    rates,
                    overwritesUpdates,
                    assumedProcessors,
                    billedInstances,
                    furtherKeys,
                    priceRegion,
                    leastCost,
                    cases);
        }
    }

    /**
     * A key of a scenario file, with its value.
     *
     * @param workload the name of the workload that has the key; left out for other keys
     * @param key the id of a setting, or the dotted path of the key in its workload or its file
     * @param value the value on one line
     */
    public record StatedKey(
            @JsonInclude(JsonInclude.Include.NON_NULL) String workload,
            @JsonProperty(required = true) String key,
            @JsonProperty(required = true) String value) {}

    /**
     * One part of the recovery design. The databases come first, and a switch follows the standby to which it leads.
     *
     * @param kind {@code database}, {@code standby}, {@code switch}, {@code operator} or {@code backups}
     * @param region its place in the diagram; left out if it is not drawn
     * @param label a few words for the diagram
     * @param text its description in sentences
     * @param unbilled true for backups without a stated plan, which the cost omits; left out otherwise
     */
    public record DesignPart(
            @JsonProperty(required = true) String kind,
            @JsonInclude(JsonInclude.Include.NON_NULL) String region,
            @JsonProperty(required = true) String label,
            @JsonProperty(required = true) String text,
            @JsonInclude(JsonInclude.Include.NON_DEFAULT) boolean unbilled) {}

    /**
     * A fact that only the user knows, and that can decide a verdict.
     *
     * @param name the name of the fact, such as {@code data size}
     * @param stated false if the file is silent, so that the assessment assumed the value
     * @param value the value in words
     * @param failures the rows of the matrix that it entered
     * @param imported true if an importer read the value from the user's files; left out otherwise
     * @param parameter the id of a timer of the database; left out for other facts
     * @param published true if the value is a default that has a published source; left out otherwise
     * @param affectsRpo true if the data at risk depends on the value; left out otherwise
     * @param setting the setting that states the value; left out for a timer of the database, for a key of a workload, and up to 0.12.0
     */
    public record DecidingFact(
            @JsonProperty(required = true) String name,
            @JsonProperty(required = true) boolean stated,
            @JsonProperty(required = true) String value,
            @JsonProperty(required = true) List<String> failures,
            @JsonInclude(JsonInclude.Include.NON_DEFAULT) boolean imported,
            @JsonInclude(JsonInclude.Include.NON_NULL) String parameter,
            @JsonInclude(JsonInclude.Include.NON_DEFAULT) boolean published,

            @JsonProperty("affects-rpo") @JsonInclude(JsonInclude.Include.NON_DEFAULT)
            boolean affectsRpo,

            @JsonInclude(JsonInclude.Include.NON_NULL) String setting) {
        /** The name of the time until an operator acts. */
        public static final String OPERATOR_TIME = "operator's time";

        public DecidingFact {
            failures = Frozen.list(failures);
        }
    }

    /**
     * The clients of one workload.
     *
     * @param name the name of the workload
     * @param region the region of the clients
     * @param endpoints the home endpoint, then the failover endpoints
     * @param libraries the client libraries
     * @param timeout the time limit of an attempt in seconds; null if attempts have no time limit
     * @param attempts the most attempts that a transaction makes; 65535 stands for unlimited
     * @param pool the size of the connection pool; 524288 stands for unlimited
     * @param poolByZone the connections of each zone of an application; empty for external clients
     * @param retries the outcomes besides conflicts that get another attempt; left out up to 0.12.0
     */
    public record ClientGroup(
            @JsonProperty(required = true) String name,
            @JsonProperty(required = true) String region,
            @JsonProperty(required = true) List<String> endpoints,
            @JsonProperty(required = true) List<String> libraries,
            Double timeout,
            int attempts,
            int pool,

            @JsonProperty("pool-by-zone") @JsonInclude(JsonInclude.Include.NON_EMPTY)
            Map<String, Integer> poolByZone,

            @JsonInclude(JsonInclude.Include.NON_NULL) RetriedOutcomes retries) {

        public ClientGroup {
            endpoints = Frozen.list(endpoints);
            libraries = Frozen.list(libraries);
            poolByZone = Frozen.map(poolByZone);
        }
    }

    /**
     * The outcomes that clients retry. All clients with more than one attempt also retry conflicts.
     *
     * @param errors true if they retry other errors, after which nothing has committed
     * @param inDoubt true if they retry a write whose commit is in doubt, so that it can commit twice
     */
    @JsonPropertyOrder({"errors", "in-doubt"})
    public record RetriedOutcomes(
            boolean errors, @JsonProperty("in-doubt") boolean inDoubt) {}

    /**
     * One type of transaction of one workload, in normal operation. A figure without a sample is null.
     *
     * @param workload the name of its workload
     * @param name the name of the transaction
     * @param rate transactions per second
     * @param aborted the share of attempts that were aborted
     * @param failed the share of transactions that failed after all retries
     * @param p50 the median latency of the successful transactions in seconds, including retries
     * @param p99 the 99th percentile of that latency
     */
    public record TransactionType(
            @JsonProperty(required = true) String workload,
            @JsonProperty(required = true) String name,
            double rate,
            Double aborted,
            Double failed,
            Double p50,
            Double p99) {}

    /**
     * One failure on one architecture. The figures are those of the worst run of the worst target. A pass leaves out the few runs that
     * missed the objective.
     *
     * @param failure the name of a standard failure, or the id of a fault in the file
     * @param architecture the name of the architecture
     * @param disruption the type of objective that judges it
     * @param verdict the verdict on this failure; null if no objective applies, or if the failure cannot affect the architecture
     * @param scenario the path of the worst run's scenario
     * @param target the worst target, such as {@code us-east-1 lost}
     * @param targets all targets that were simulated
     * @param effect the downtime and the data loss; null if the failure cannot affect the architecture
     * @param runs the number of runs of the worst target; in a row that passes, of the target with the lowest share of passing runs
     * @param runsMet the number of those runs that met the objective
     * @param share the same runs, with the share that a pass needs and the reason for an unknown verdict; left out without a verdict
     * @param range the RTO over the seeds and the plausible values of unpublished parameters; left out without an RTO, before the stage
     *     {@code end}, and in a screened option
     * @param assumed the facts that the file does not state and that this verdict needs, a clause each with its margin
     */
    @JsonPropertyOrder({
        "failure",
        "architecture",
        "disruption",
        "verdict",
        "scenario",
        "target",
        "targets",
        "effect",
        "runs",
        "runs-met",
        "share",
        "range",
        "assumed"
    })
    public record MatrixCell(
            @JsonProperty(required = true) String failure,
            @JsonProperty(required = true) String architecture,
            @JsonProperty(required = true) String disruption,
            @JsonProperty(required = true) Verdict verdict,
            @JsonProperty(required = true) String scenario,
            @JsonProperty(required = true) String target,
            @JsonProperty(required = true) List<String> targets,
            FailureEffect effect,
            int runs,
            @JsonProperty("runs-met") int runsMet,
            @JsonInclude(JsonInclude.Include.NON_NULL) RunShare share,
            @JsonInclude(JsonInclude.Include.NON_NULL) RecoveryRange range,
            @JsonInclude(JsonInclude.Include.NON_EMPTY) List<String> assumed) {
        public MatrixCell {
            targets = Frozen.list(targets);
            assumed = Frozen.list(assumed);
        }

        /** Returns true if only the repair of the failure ends the outage. */
        public boolean staysDown() {
            return effect != null && effect.downtime().is(Extent.ExtentKind.UNTIL_REPAIR);
        }

        /** Returns true if the outage lasts until the repair, and has no verdict. */
        public boolean staysDownUnjudged() {
            return verdict == null && staysDown();
        }

        /** Returns this cell as a miss. */
        public MatrixCell missed() {
            return new MatrixCell(
                    failure,
                    architecture,
                    disruption,
                    Verdict.MISSED,
                    scenario,
                    target,
                    targets,
                    effect,
                    runs,
                    runsMet,
                    share,
                    range,
                    List.of());
        }
    }

    /**
     * The effect of one failure in one run.
     *
     * @param rto the longest outage, partial ones included; for the standard surge, only its part after the surge. It is null if the outage
     *     did not end or is unknown
     * @param back the time until service returned, even if it stayed degraded; null if it did not return
     * @param degradation the partial failure that followed, such as {@code 61 % of redeem transactions fail}; null if there was none
     * @param observed the time from the failure to the end of the run
     * @param rpo the span of the commits that are at risk; null if it has no bound
     * @param parts the recovery phases of the longest outage
     * @param unknown the reason why the run cannot verify the objective; null if it can
     * @param service the share of requests that were served over time
     * @param detail further figures; empty in older results
     */
    public record FailureEffect(
            Double rto,
            Double back,
            String degradation,
            double observed,
            Double rpo,
            @JsonProperty(required = true) Map<String, Double> parts,
            String unknown,
            @JsonProperty(required = true) ServiceCurve service,
            EffectDetail detail) {
        public FailureEffect {
            parts = Frozen.map(parts);
            detail = detail == null ? EffectDetail.NONE : detail;
        }

        /** Returns the downtime with its kind. An older result does not show when an open outage began. */
        public Extent downtime() {
            if (detail.downtime() != null) {
                return detail.downtime();
            }
            Extent known = Extent.of(rto != null ? rto : back != null ? back : 0, rto != null);
            return detail.permanent() ? known.untilRepair() : known;
        }

        /** Returns the data at risk with its kind. */
        public Extent dataLoss() {
            return detail.dataLoss() == null ? Extent.of(rpo == null ? 0 : rpo, rpo != null) : detail.dataLoss();
        }

        /** Returns this effect with other data at risk, another reason for an unknown verdict and another detail. */
        public FailureEffect with(Double itsRpo, String reason, EffectDetail other) {
            return new FailureEffect(rto, back, degradation, observed, itsRpo, parts, reason, service, other);
        }
    }

    /**
     * The share of requests that were served over time. Each step has the share of the workload that suffered most in it.
     *
     * @param from the start of the first step, relative to the failure
     * @param step the length of a step in seconds
     * @param served one share for each step; null where no request was sent
     */
    public record ServiceCurve(
            double from,
            double step,
            @JsonProperty(required = true) List<Double> served) {
        public ServiceCurve {
            served = Frozen.samples(served);
        }
    }

    /**
     * The missed objectives that have one cause.
     *
     * @param number the number of the finding, from 1
     * @param architecture the architecture that misses the objectives
     * @param failures the rows of the matrix that it affects
     * @param objective the limit that its worst target misses, such as {@code rto}, {@code rpo} or {@code duplicates}
     * @param kind a stable name of the cause, such as {@code contention}
     * @param title the cause in a few words
     * @param cause the cause in full sentences
     * @param target the worst target, on which each remedy was tried first
     * @param effect the effect of the failure on the worst target
     * @param remedies every change that was simulated, the best first
     * @param mechanism the difference between runs with and without a change, in sentences; left out if no experiment confirmed the cause
     * @param evidence the measurements with which the mechanism begins; left out without one, and in results of 0.6.0 and earlier
     * @param waitedFor the wait that decided the longest outage, whose setting is the same in all rows of the finding; left out for data
     *     loss, and in results of 0.9.0 and earlier
     */
    public record AssessmentFinding(
            int number,
            @JsonProperty(required = true) String architecture,
            @JsonProperty(required = true) List<String> failures,
            @JsonProperty(required = true) String objective,
            @JsonProperty(required = true) String kind,
            @JsonProperty(required = true) String title,
            @JsonProperty(required = true) String cause,
            @JsonProperty(required = true) String target,
            @JsonProperty(required = true) FailureEffect effect,
            @JsonProperty(required = true) List<TestedRemedy> remedies,
            @JsonInclude(JsonInclude.Include.NON_NULL) String mechanism,
            @JsonInclude(JsonInclude.Include.NON_NULL) String evidence,

            @JsonProperty("waited-for") @JsonInclude(JsonInclude.Include.NON_NULL)
            DecidingWait waitedFor) {

        public AssessmentFinding {
            failures = Frozen.list(failures);
            remedies = Frozen.list(remedies);
        }
    }

    /**
     * A change, or a combination of changes, that was simulated.
     *
     * @param change the change in words
     * @param verdict {@code met} only if the changed system passes every failure; {@code unknown} if its other failures were only screened
     * @param scenario the path of the run that decides the verdict
     * @param recommended true if the change is recommended
     * @param fixes true if the change removes this finding, and breaks no other objective
     * @param stillFails the target of a run that does not pass; null if all pass
     * @param effect the effect of the finding's worst target after the change, or of the target in which the finding remains
     * @param costChange the change of the monthly cost in US dollars; null unless the change fixes the finding
     * @param latencyChange the change of the median commit latency in normal operation; null unless the change fixes the finding
     * @param caveats the consequences that the simulation does not show
     * @param breaks the objective that only the changed system misses, such as {@code the data loss objective for 'Zone lost'}; left out if there is none
     * @param settings the real settings to change, of AWS, the database or a library
     * @param worse all that gets worse with equal seeds, if the change removes this finding
     */
    @JsonPropertyOrder({
        "change",
        "verdict",
        "scenario",
        "recommended",
        "fixes",
        "still-fails",
        "effect",
        "cost-change",
        "latency-change",
        "caveats",
        "breaks",
        "settings",
        "worse"
    })
    public record TestedRemedy(
            @JsonProperty(required = true) String change,
            @JsonProperty(required = true) Verdict verdict,
            @JsonProperty(required = true) String scenario,
            boolean recommended,
            boolean fixes,
            @JsonProperty("still-fails") String stillFails,
            FailureEffect effect,
            @JsonProperty("cost-change") Double costChange,
            @JsonProperty("latency-change") Double latencyChange,
            @JsonProperty(required = true) List<String> caveats,
            @JsonInclude(JsonInclude.Include.NON_NULL) String breaks,
            @JsonInclude(JsonInclude.Include.NON_EMPTY) List<String> settings,
            @JsonInclude(JsonInclude.Include.NON_EMPTY) List<String> worse) {
        public TestedRemedy {
            settings = settings == null ? List.of() : Frozen.list(settings);
            worse = worse == null ? List.of() : Frozen.list(worse);
            caveats = Frozen.list(caveats);
        }
    }

    /**
     * The recommended changes to the file's own architecture.
     *
     * @param changes the changes to the file
     * @param verdict {@code missed} if the changes fix only some findings; {@code unknown} if a screening found no miss
     * @param scenario the path of the user's file with these changes
     * @param system the changed system in normal operation
     * @param cells the failures of the changed system; in older results only the judged ones
     * @param margins the margins of the objectives that only the changed system meets
     */
    public record RecommendedChanges(
            @JsonProperty(required = true) List<String> changes,
            @JsonProperty(required = true) Verdict verdict,
            @JsonProperty(required = true) String scenario,
            @JsonProperty(required = true) AssessedArchitecture system,
            @JsonProperty(required = true) List<MatrixCell> cells,
            @JsonProperty(required = true) List<ParameterMargin> margins) {

        public RecommendedChanges {
            changes = Frozen.list(changes);
            cells = Frozen.list(cells);
            margins = Frozen.list(margins);
        }
    }

    /**
     * The value up to which an unpublished or assumed duration can grow before an objective is missed.
     *
     * @param architecture the name of the architecture
     * @param failure the row whose objective limits the parameter
     * @param parameter the id of the parameter
     * @param coupled the other timers that were raised with it, because they cap each other
     * @param description the meaning of the parameter, in words
     * @param assumed the value in the assessment; the median if it is random
     * @param limit the largest value that was simulated and passed
     * @param reversed true if a value just above the limit missed the objective; false if the search ended without a miss
     * @param plausible the upper end of the parameter's plausible range
     * @param scenario the path of the run at the limit
     * @param estimated true if the limit rests on a few runs; false if it passed as many runs as a verdict needs
     */
    public record ParameterMargin(
            @JsonProperty(required = true) String architecture,
            @JsonProperty(required = true) String failure,
            @JsonProperty(required = true) String parameter,
            @JsonProperty(required = true) List<String> coupled,
            @JsonProperty(required = true) String description,
            @JsonProperty(required = true) double assumed,
            @JsonProperty(required = true) double limit,
            boolean reversed,
            double plausible,
            @JsonProperty(required = true) String scenario,
            @JsonInclude(JsonInclude.Include.NON_DEFAULT) boolean estimated) {
        public ParameterMargin {
            coupled = Frozen.list(coupled);
        }

        /** Returns true if a plausible value of the parameter reverses the verdict. */
        public boolean insidePlausibleRange() {
            return reversed && limit < plausible;
        }
    }
}
