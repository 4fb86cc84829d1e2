package dsqlsim.importer.infrastructure;

import com.google.common.collect.Streams;
import dsqlsim.importer.infrastructure.AttributeValue.AbsentValue;
import dsqlsim.importer.infrastructure.AttributeValue.ListValue;
import dsqlsim.importer.infrastructure.AttributeValue.MapValue;
import dsqlsim.importer.infrastructure.AttributeValue.TextValue;
import dsqlsim.importer.infrastructure.AttributeValue.UnknownValue;
import dsqlsim.importer.infrastructure.AttributeValue.ValueParts;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Finds the endpoints of the database that the configuration of a task or a function names. */
record DatabaseHosts(SystemSketch sketch) {
    /** The region of the global writer endpoint. */
    static final String GLOBAL = "global";

    /** A host name or an ARN has only these characters. A star stands for an unknown part. */
    private static final Pattern HOST = Pattern.compile("[a-z0-9*][a-z0-9*.-]*+");

    private static final Pattern RDS_HOST =
            Pattern.compile("([^.]++)\\.(?:endpoint\\.)?([^.]++)\\.([^.]++)\\.rds\\.amazonaws\\.com\\.?");
    private static final Pattern DSQL_HOST = Pattern.compile("([^.]++)\\.dsql[^.]*+\\.([^.]++)\\.on\\.aws\\.?");
    private static final Pattern CLUSTER_ARN =
            Pattern.compile("arn:[a-z*-]++:(?:rds|dsql):([a-z0-9-]++):[0-9*]*+:cluster[:/]([a-z0-9*-]++)");

    /** A reference to a secret can select one of its keys. */
    private static final Pattern HOST_KEY = Pattern.compile(":host[:}]");

    private static final Pattern OTHER_KEY = Pattern.compile(":(username|password|engine|port|dbname)[:}]");

    /** The forms of an endpoint. */
    enum EndpointForm {
        /** The writer endpoint of a cluster or of a global database. */
        WRITER,
        PROXY,
        INSTANCE,
        READER,
        /** A cluster's ARN, as the Data API takes it, or a reference whose attribute a plan does not show. */
        CLUSTER
    }

    /**
     * An endpoint that {@code user} names.
     *
     * @param region the region of its cluster, or {@link #GLOBAL}
     * @param isUncertain true if a recovery can rewrite it, as in a parameter or a DNS record, or if it can be another database's
     */
    record NamedEndpoint(CloudResource user, EndpointForm form, String region, boolean isUncertain) {
        /** A lower rank is stronger evidence of the endpoint that takes the writes. */
        int rank() {
            return switch (form) {
                case WRITER, PROXY, INSTANCE -> isUncertain ? 1 : 0;
                case READER -> 2;
                case CLUSTER -> 3;
            };
        }
    }

    /** Returns the endpoints to which a task or a function can write; none if the files hide them. */
    List<NamedEndpoint> usedBy(CloudResource user) {
        ResourceAttribute stated = user.get("endpoint");
        if (stated.isPresent()) {
            String word = stated.word(choices().toArray(String[]::new));
            return List.of(
                    switch (word) {
                        case "reader" -> new NamedEndpoint(user, EndpointForm.READER, regionOf(user), false);
                        case "proxy" -> new NamedEndpoint(user, EndpointForm.PROXY, regionOf(user), false);
                        default -> new NamedEndpoint(user, EndpointForm.WRITER, word, false);
                    });
        }
        List<ValueParts> values = partsOf(user.get("environment").value()).toList();
        List<NamedEndpoint> named = Stream.concat(
                        values.stream().flatMap(each -> endpointsIn(each, user, false)),
                        storesReadBy(user, values).flatMap(each -> endpointsIn(each, user, true)))
                .distinct()
                .sorted(Comparator.comparingInt(NamedEndpoint::rank))
                .toList();
        // A task that has a host of its own can read an attached secret only for its password.
        if (named.isEmpty()
                || named.getFirst().form() == EndpointForm.READER
                || named.getFirst().form() == EndpointForm.CLUSTER) {
            List<NamedEndpoint> attached = attachedHosts(user, values);
            if (!attached.isEmpty()) {
                return attached;
            }
        }
        return named.stream()
                .filter(each -> each.rank() == named.getFirst().rank())
                .toList();
    }

    /**
     * Returns the endpoints that {@code --value} can state. A reader endpoint and a proxy are those of the user's
     * region.
     */
    private Stream<String> choices() {
        boolean isAurora = !sketch.database.isDsql();
        return Streams.concat(
                Stream.of(GLOBAL).filter(_ -> isAurora && sketch.endpoints().size() > 1),
                sketch.endpoints().stream(),
                Stream.of("reader", "proxy").filter(_ -> isAurora));
    }

    /** Returns the endpoints to which a DNS record leads. */
    Stream<NamedEndpoint> behind(CloudResource record) {
        return EndpointHosts.targetsOf(record)
                .flatMap(each -> partsOf(each.value()))
                .flatMap(each -> endpointsIn(each, record, true));
    }

    /** Returns true if the environment of a task or a function names a DNS record. */
    static boolean uses(CloudResource user, CloudResource record) {
        return partsOf(user.get("environment").value()).anyMatch(each -> names(each, record));
    }

    private static Stream<ValueParts> partsOf(AttributeValue value) {
        return switch (value) {
            case AbsentValue _ -> Stream.empty();
            case TextValue text -> Stream.of(new ValueParts(List.of(text.text()), List.of()));
            case UnknownValue unknown -> Stream.of(unknown.parts().within(unknown.sameKey()));
            case ListValue list -> list.items().stream().flatMap(DatabaseHosts::partsOf);
            case MapValue map -> map.fields().values().stream().flatMap(DatabaseHosts::partsOf);
        };
    }

    /** Returns the contents of the parameters and the simple DNS records that some values name. */
    private Stream<ValueParts> storesReadBy(CloudResource user, List<ValueParts> values) {
        List<CloudResource> stores = sketch.inventory.all().stream()
                .filter(each -> each.kind() == ResourceKind.STORED_VALUE
                        || (each.kind() == ResourceKind.DNS_RECORD
                                && DnsRecords.policyOf(each).isEmpty()))
                .filter(store -> values.stream().anyMatch(each -> names(each, store)))
                .toList();
        return nearest(user, stores).stream()
                .flatMap(each -> each.kind() == ResourceKind.DNS_RECORD
                        ? EndpointHosts.targetsOf(each)
                        : Stream.of(each.get("value")))
                .flatMap(each -> partsOf(each.value()));
    }

    /** Each region can have a parameter or a secret of the same name. Otherwise the region reads a replica. */
    private static List<CloudResource> nearest(CloudResource user, List<CloudResource> stores) {
        List<CloudResource> near = ResourceLinks.in(regionOf(user), stores);
        return near.isEmpty() ? stores : near;
    }

    /** Returns the endpoints that attachments write into the secrets that some values name. */
    private List<NamedEndpoint> attachedHosts(CloudResource user, List<ValueParts> values) {
        List<ValueParts> readers = values.stream()
                .filter(each -> each.texts().stream().anyMatch(HOST_KEY.asPredicate())
                        || each.texts().stream().noneMatch(OTHER_KEY.asPredicate()))
                .toList();
        List<CloudResource> attachments = sketch.inventory.all(ResourceKind.SECRET_ATTACHMENT).stream()
                .filter(attachment -> Stream.concat(
                                Stream.of(attachment), linked(attachment, "name", ResourceKind.STORED_VALUE))
                        .anyMatch(secret -> readers.stream().anyMatch(each -> names(each, secret))))
                .toList();
        return nearest(user, attachments).stream()
                .flatMap(attachment -> Stream.of(ResourceKind.AURORA_CLUSTER, ResourceKind.AURORA_INSTANCE)
                        .flatMap(kind -> linked(attachment, "target_id", kind)))
                .filter(this::belongs)
                .map(each -> new NamedEndpoint(user, formOf(each, "endpoint").orElseThrow(), regionOf(each), true))
                .distinct()
                .toList();
    }

    private Stream<CloudResource> linked(CloudResource owner, String attribute, ResourceKind kind) {
        return ResourceLinks.mentioned(
                owner.get(attribute), ResourceLinks.in(regionOf(owner), sketch.inventory.all(kind)))
                .stream();
    }

    private static boolean names(ValueParts value, CloudResource store) {
        ResourceAttribute name = store.get("name");
        // In Terraform, a resource of its own holds the value, and refers to the one that a task names.
        boolean isOwned = store.kind() == ResourceKind.STORED_VALUE
                && !store.declaration().isInTemplate();
        List<String> owners = isOwned && name.value() instanceof UnknownValue unknown
                ? unknown.sameKey().isEmpty() ? unknown.targets() : unknown.sameKey()
                : List.of();
        Pattern word = Pattern.compile("(?i)(?:(?<![\\w.-])|(?<=:parameter))"
                + Pattern.quote(EndpointHosts.nameOf(name)) + "(?![\\w-]|\\.\\w)");
        return value.references().stream()
                        .anyMatch(each -> each.address().equals(store.address()) || owners.contains(each.address()))
                || (name.comparable().isPresent() && value.texts().stream().anyMatch(word.asPredicate()));
    }

    private Stream<NamedEndpoint> endpointsIn(ValueParts value, CloudResource user, boolean isStored) {
        Stream<NamedEndpoint> referred = value.references().stream()
                .flatMap(reference -> sketch.inventory.all().stream()
                        .filter(each -> each.address().equals(reference.address()) && belongs(each))
                        .flatMap(each -> formOf(each, reference.attribute()).stream()
                                .map(form -> new NamedEndpoint(user, form, regionOf(each), isStored))));
        Stream<NamedEndpoint> written = value.texts().stream()
                .map(each -> each.toLowerCase(Locale.ROOT))
                .flatMap(text -> Stream.concat(
                        HOST.matcher(text).results().flatMap(each -> host(each.group(), user, isStored)),
                        CLUSTER_ARN
                                .matcher(text)
                                .results()
                                .filter(each -> isOwn(each.group(2), each.group(1)))
                                .map(each -> new NamedEndpoint(user, EndpointForm.CLUSTER, each.group(1), isStored))));
        return Stream.concat(referred, written);
    }

    /** Returns nothing for an attribute that is no address, such as a port. */
    private static Optional<EndpointForm> formOf(CloudResource target, String attribute) {
        String name = attribute.toLowerCase(Locale.ROOT);
        if (name.matches("reader_endpoint|readendpoint(\\.address)?")) {
            return Optional.of(EndpointForm.READER);
        }
        if (name.matches("address|(global)?endpoint(\\.address)?")) {
            return Optional.of(
                    switch (target.kind()) {
                        case PROXY -> EndpointForm.PROXY;
                        case PROXY_ENDPOINT ->
                            target.get("target_role").is("READ_ONLY") ? EndpointForm.READER : EndpointForm.PROXY;
                        case AURORA_INSTANCE ->
                            RdsDatabases.isRds(target) ? EndpointForm.WRITER : EndpointForm.INSTANCE;
                        default -> EndpointForm.WRITER;
                    });
        }
        return switch (target.kind()) {
            // The host name of DSQL starts with the cluster's identifier.
            case DSQL_CLUSTER ->
                Optional.of(name.matches("ref|id|identifier") ? EndpointForm.WRITER : EndpointForm.CLUSTER);
            case AURORA_CLUSTER, GLOBAL_CLUSTER ->
                Optional.of(EndpointForm.CLUSTER).filter(_ -> name.matches("|arn|dbclusterarn"));
            default -> Optional.empty();
        };
    }

    private Stream<NamedEndpoint> host(String host, CloudResource user, boolean isStored) {
        boolean isDsql = sketch.database.isDsql();
        return Stream.of((isDsql ? DSQL_HOST : RDS_HOST).matcher(host))
                .filter(each -> each.matches() && isOwn(each.group(1), each.group(each.groupCount())))
                .map(each -> new NamedEndpoint(
                        user,
                        isDsql ? EndpointForm.WRITER : formOf(each),
                        each.group(each.groupCount()),
                        isStored || (!isDsql && hasOtherName(each))));
    }

    /** Returns true for the writer endpoint of a cluster whose name differs from that of the database in its region. */
    private boolean hasOtherName(MatchResult rdsHost) {
        String name = rdsHost.group(1);
        return rdsHost.group(2).matches("cluster-[^-]*")
                && !name.contains("*")
                && sketch.database.clusters().stream()
                        .filter(each -> regionOf(each).equals(rdsHost.group(3)))
                        .flatMap(each -> each.get("name").comparable().stream())
                        .anyMatch(each -> !each.equalsIgnoreCase(name));
    }

    private EndpointForm formOf(MatchResult rdsHost) {
        String label = rdsHost.group(2);
        if (label.matches("cluster-(ro|custom)-.*")) {
            return EndpointForm.READER;
        }
        if (label.startsWith("proxy-")) {
            return EndpointForm.PROXY;
        }
        return label.matches("(cluster|global)-.*|\\*") || RdsDatabases.isRds(sketch.firstCluster())
                ? EndpointForm.WRITER
                : EndpointForm.INSTANCE;
    }

    /** A name in one of the database's regions counts as its own, unless the files give that name to another database. */
    private boolean isOwn(String name, String region) {
        List<CloudResource> named = Stream.of(
                        ResourceKind.DSQL_CLUSTER,
                        ResourceKind.GLOBAL_CLUSTER,
                        ResourceKind.AURORA_CLUSTER,
                        ResourceKind.AURORA_INSTANCE)
                .flatMap(kind -> sketch.inventory.all(kind).stream())
                .filter(each -> each.get("name").is(name) && regionOf(each).equals(region))
                .toList();
        return (region.equals(GLOBAL) || sketch.endpoints().contains(region))
                && (named.isEmpty() || named.stream().anyMatch(this::belongs));
    }

    /** Returns true for the database's clusters, and for the resources that lead to them. */
    private boolean belongs(CloudResource resource) {
        List<CloudResource> clusters = sketch.database.clusters();
        return switch (resource.kind()) {
            case GLOBAL_CLUSTER -> sketch.inventory.fateOf(resource) != ResourceInventory.ResourceFate.IRRELEVANT;
            case PROXY, PROXY_ENDPOINT ->
                !sketch.database.isDsql() && sketch.endpoints().contains(regionOf(resource));
            case AURORA_INSTANCE ->
                !sketch.database.isDsql()
                        && clusters.stream()
                                .anyMatch(each -> AuroraSettings.instancesOf(each, sketch.inventory)
                                        .contains(resource));
            default -> clusters.contains(resource);
        };
    }

    private static String regionOf(CloudResource target) {
        return target.kind() == ResourceKind.GLOBAL_CLUSTER
                ? GLOBAL
                : target.get("region").comparable().orElse("");
    }
}
