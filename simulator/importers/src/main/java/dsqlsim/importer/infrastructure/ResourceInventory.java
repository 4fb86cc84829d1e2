package dsqlsim.importer.infrastructure;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyOrder;
import com.google.common.base.Preconditions;
import com.google.common.collect.ImmutableMap;
import dsqlsim.importer.infrastructure.CloudResource.Declaration;
import dsqlsim.scenario.OpenFinding;
import dsqlsim.scenario.OpenFinding.AffectedRuns;
import dsqlsim.yaml.Problem;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** The resources of all input files, with the fate of each and the findings so far. */
public final class ResourceInventory {
    /** The result of importing a resource. A later constant overrides an earlier one. */
    public enum ResourceFate {
        @JsonProperty("irrelevant")
        IRRELEVANT,
        @JsonProperty("exact")
        EXACT,
        @JsonProperty("approximated")
        APPROXIMATED,
        @JsonProperty("unsupported")
        UNSUPPORTED
    }

    /** A resource and its fate. The line is 0 for Terraform. {@code reportedAttributes} are set, but are not simulated. */
    @JsonPropertyOrder({"file", "line", "address", "type", "fate", "reason", "reportedAttributes"})
    public record ResourceItem(
            String file,
            int line,
            String address,
            String type,
            ResourceFate fate,
            String reason,
            List<String> reportedAttributes) {
        private ResourceItem with(ResourceFate newFate, String newReason, List<String> attributes) {
            return new ResourceItem(file, line, address, type, newFate, newReason, attributes);
        }
    }

    /** The effect of a finding on the scenario. */
    public enum FindingEffect {
        /** The scenario has the defect, so a run fails by mechanism. */
        @JsonProperty("simulated")
        SIMULATED,
        /** No scenario is written. */
        @JsonProperty("refused")
        REFUSED,
        /** The scenario lists it under {@code imported.open}, so no run that depends on it passes. */
        @JsonProperty("open")
        OPEN,
        /** It cannot make a real recovery worse than the simulated one. */
        @JsonProperty("informative")
        INFORMATIVE
    }

    /** An error in the infrastructure that needs no simulation. {@code check} is a stable name for its kind. */
    @JsonPropertyOrder({"check", "effect", "file", "line", "address", "message"})
    public record InfrastructureFinding(
            String check, FindingEffect effect, String file, int line, String address, String message) {}

    private record RecordedFinding(FindingKind kind, AffectedRuns affects, Declaration at, String message) {}

    static final String NESTED = "nested stacks are not read; give their templates to import cloudformation";

    private static final List<FindingKind> OF_ABSENCE = List.of(
            FindingKind.NO_BACKUP_PLAN,
            FindingKind.NO_INSTANCE,
            FindingKind.NO_READER,
            FindingKind.NO_SECONDARY,
            FindingKind.NEVER_PEERED,
            FindingKind.ONE_SIDED_PEERING);
    private static final String UNUSED = "it does not affect the simulated database";

    /** Resource types that affect recovery, and that the model lacks. */
    private static final ImmutableMap<String, String> UNSUPPORTED_TYPES = ImmutableMap.of(
            "aws_dsql_stream|AWS::DSQL::Stream",
            "change streams are not modelled",
            "aws_arcregionswitch_plan|AWS::ARCRegionSwitch::Plan",
            "Region switch plans are not imported; write the steps under 'operations'",
            "(?i)(aws_|AWS::)(resiliencehub(?!.*policy)|route53_?recovery|arc_?zonal|drs_|DRS::|route53_traffic_policy|dms_?:*replication"
                    + "|backup_?:*(restore_?testing|logically|tiering)|cloudwatch_?:*composite|rds_?:*(db)?_?shard|rds_cluster_endpoint"
                    + "|(db|rds_cluster)_snapshot_copy|synthetics_?:*canary).*",
            "it concerns recovery, but is not modelled",
            "awscc_(dsql|rds|backup|fis|route53|resiliencehub|arc|globalaccelerator).*",
            "only the resources of the aws provider are read",
            "aws_(\\w+_)?cloudformation_stack(_set)?|aws_servicecatalog_provisioned_product|AWS::CloudFormation::Stack(Set)?"
                    + "|AWS::Serverless::Application|AWS::ServiceCatalog::CloudFormationProvisionedProduct|.*::MODULE",
            NESTED);

    private final List<CloudResource> resources = new ArrayList<>();
    private final Map<String, ResourceItem> items = new LinkedHashMap<>();
    private final Set<RecordedFinding> findings = new LinkedHashSet<>();
    private final List<Problem> refusals = new ArrayList<>();
    private final Map<String, Problem> deferred = new LinkedHashMap<>();
    private final SuppliedValues supplied;

    /** {@code values} are those of {@code --value}. */
    public ResourceInventory(Map<String, String> values) {
        supplied = new SuppliedValues(values);
    }

    /** Returns every resource with its fate, file by file. */
    public List<ResourceItem> items() {
        return List.copyOf(items.values());
    }

    public List<InfrastructureFinding> findings() {
        return findings.stream()
                .map(each -> new InfrastructureFinding(
                        each.kind().label(),
                        effectOf(each),
                        each.at().file(),
                        each.at().line(),
                        each.at().address(),
                        each.message()))
                .toList();
    }

    /** Returns the entries of {@code imported.open}. */
    List<OpenFinding> openFindings() {
        return findings.stream()
                .filter(each -> effectOf(each) == FindingEffect.OPEN)
                .map(each -> new OpenFinding(
                        each.kind().label(), each.affects(), each.at().address() + ": " + each.message()))
                .toList();
    }

    /** No run depends on a resource that is irrelevant to the database. */
    private FindingEffect effectOf(RecordedFinding finding) {
        ResourceItem item = items.get(finding.at().address());
        return finding.kind().effect == FindingEffect.OPEN && item != null && item.fate() == ResourceFate.IRRELEVANT
                ? FindingEffect.INFORMATIVE
                : finding.kind().effect;
    }

    /** Returns the question of each finding that stops the import. */
    List<Problem> refusals() {
        return refusals;
    }

    void add(Declaration declaration, ResourceKind kind, AttributeValue source, AttributeValue region) {
        CloudResource resource = new CloudResource(declaration, kind, source, region, supplied);
        resources.add(resource);
        skip(declaration, UNUSED);
        UNSUPPORTED_TYPES.forEach((types, reason) -> {
            if (declaration.type().matches(types)) {
                mark(resource, ResourceFate.UNSUPPORTED, reason);
            }
        });
    }

    /** Records an error that stops the import only if the resource is simulated. */
    void defer(Declaration at, Problem problem) {
        deferred.putIfAbsent(at.address(), problem);
    }

    /** Returns false if a resource has a deferred error. */
    boolean isReadable(CloudResource resource) {
        return !deferred.containsKey(resource.address());
    }

    /** Throws the deferred error of a resource that decides a result, although it is not simulated itself. */
    void requireReadable(CloudResource resource) {
        if (deferred.containsKey(resource.address())) {
            throw new MissingInput(deferred.get(resource.address()));
        }
    }

    /** Returns the deferred errors of the resources that are simulated, or that one of the questions names. */
    List<Problem> deferredErrors(Set<Problem> questions) {
        return deferred.keySet().stream()
                .filter(address -> List.of(ResourceFate.EXACT, ResourceFate.APPROXIMATED)
                                .contains(items.get(address).fate())
                        || questions.stream().anyMatch(each -> each.message().contains(address)))
                .map(deferred::get)
                .toList();
    }

    /** Returns sentences, each after a full stop, that say where a missing database can be. */
    String databaseHints() {
        StringBuilder hints = new StringBuilder();
        for (ResourceItem each : items.values()) {
            if (each.reason().equals(NESTED)) {
                hints.append(". " + each.address() + " deploys another template");
            } else if (each.fate() == ResourceFate.UNSUPPORTED
                    && ResourceKind.of(each.type()) == ResourceKind.AURORA_CLUSTER) {
                hints.append(". " + each.address() + " is refused: " + each.reason());
            } else if (each.type().matches("AWS::(RDS::DB(Cluster|Instance)|DSQL::Cluster)")
                    && resources.stream().noneMatch(other -> other.address().equals(each.address()))) {
                hints.append(". " + each.address() + " is left out, because " + each.reason());
            }
        }
        return hints.toString();
    }

    /** Lists a resource that will not exist. */
    void skip(Declaration at, String reason) {
        ResourceItem item = new ResourceItem(
                at.file(), at.line(), at.address(), at.type(), ResourceFate.IRRELEVANT, reason, List.of());
        if (items.putIfAbsent(at.address(), item) != null) {
            throw new MissingInput(at.problem("this resource is given twice"));
        }
    }

    /** Records a fate, unless the resource has a worse one. The reasons for several approximations accumulate. */
    void mark(CloudResource resource, ResourceFate fate, String reason) {
        ResourceItem old = items.get(resource.address());
        boolean adds = fate == ResourceFate.APPROXIMATED
                && old.fate() == fate
                && !old.reason().contains(reason);
        if (adds || fate.compareTo(old.fate()) > 0 || old.reason().equals(UNUSED)) {
            String text = adds ? old.reason() + "; " + reason : reason;
            items.put(old.address(), old.with(fate, text, old.reportedAttributes()));
        }
    }

    /** Lists the unread attributes of each simulated resource, and returns the resources that have some. */
    List<CloudResource> listAttributes() {
        List<CloudResource> found = new ArrayList<>();
        for (CloudResource each : resources) {
            boolean isSimulated = fateOf(each) == ResourceFate.EXACT || fateOf(each) == ResourceFate.APPROXIMATED;
            List<String> names = isSimulated ? each.reportedAttributes() : List.of();
            if (!names.isEmpty()) {
                mark(each, ResourceFate.APPROXIMATED, notSimulated(names));
                items.compute(each.address(), (address, item) -> item.with(item.fate(), item.reason(), names));
                found.add(each);
            }
        }
        return found;
    }

    static String notSimulated(List<String> attributes) {
        return "set, but not simulated: " + String.join(", ", attributes);
    }

    ResourceFate fateOf(CloudResource resource) {
        return items.get(resource.address()).fate();
    }

    void report(FindingKind kind, Declaration at, String message) {
        report(kind, kind.affects, at, message);
    }

    void report(FindingKind kind, AffectedRuns affects, Declaration at, String message) {
        Preconditions.checkArgument(kind.effect != FindingEffect.REFUSED, "%s needs a question", kind);
        if (!isExcused(kind)) {
            findings.add(new RecordedFinding(kind, affects, at, message));
        }
    }

    /** Records a finding that stops the import. {@code flags} are the options that answer it. */
    void refuse(FindingKind kind, CloudResource resource, String message, String flags) {
        Preconditions.checkArgument(kind.effect == FindingEffect.REFUSED, "%s is not refused", kind);
        if (!isExcused(kind)
                && findings.add(new RecordedFinding(kind, kind.affects, resource.declaration(), message))) {
            refusals.add(resource.declaration()
                    .problem("the finding " + kind.label() + " stops the import; correct the files, or add " + flags));
        }
    }

    /** After a partial plan, which is open itself, the absence of a resource is no finding. */
    private boolean isExcused(FindingKind kind) {
        return OF_ABSENCE.contains(kind) && findings.stream().anyMatch(each -> each.kind() == FindingKind.PARTIAL_PLAN);
    }

    List<CloudResource> all() {
        return resources;
    }

    List<CloudResource> all(ResourceKind kind) {
        return resources.stream().filter(each -> each.kind() == kind).toList();
    }

    SuppliedValues supplied() {
        return supplied;
    }
}
