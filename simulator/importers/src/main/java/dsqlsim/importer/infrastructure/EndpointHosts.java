package dsqlsim.importer.infrastructure;

import com.google.common.base.CharMatcher;
import dsqlsim.importer.infrastructure.AttributeValue.UnknownValue;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Finds what is behind a host name or an address: its region, its kind, and whether Route 53's checkers can reach it. */
record EndpointHosts(ResourceInventory inventory) {
    private static final Pattern REGION_IN_TEXT =
            Pattern.compile("(?<![a-z])[a-z]{2}-(?:gov-)?(?:north|south|east|west|central){1,2}-\\d(?!\\d)");
    private static final Pattern PRIVATE_HOSTS = Pattern.compile("(10|127|192\\.168|169\\.254|172\\.(1[6-9]|2\\d|3[01])"
            + "|100\\.(6[4-9]|[7-9]\\d|1[01]\\d|12[0-7]))(\\.\\d+)+|.*\\.(internal|local)"
            + "|(dualstack\\.)?internal-.*\\.elb\\.amazonaws\\.com|.*\\.vpce\\.amazonaws\\.com");
    private static final int ALIASES_MAX = 8;
    private static final List<ResourceKind> ADDRESSED = List.of(
            ResourceKind.AURORA_CLUSTER, ResourceKind.AURORA_INSTANCE, ResourceKind.PROXY, ResourceKind.LOAD_BALANCER);

    /** Returns the host to which a check connects. Beside an IP address, the name is only a header. */
    static ResourceAttribute probedBy(CloudResource check) {
        return check.get(check.get("ip_address").isPresent() ? "ip_address" : "fqdn");
    }

    /** Returns a known host name in lower case and without its final dot, or else the empty text. */
    static String nameOf(ResourceAttribute host) {
        return CharMatcher.is('.').trimTrailingFrom(host.comparable().orElse("").toLowerCase(Locale.ROOT));
    }

    /** Returns true if a host is the name of a DNS record. */
    static boolean names(ResourceAttribute host, CloudResource record) {
        return areSame(host, record.get("name"))
                || (host.value() instanceof UnknownValue unknown
                        && unknown.targets().equals(List.of(record.address())));
    }

    /** Returns true if two hosts are known to be equal. Two unknown ones are if they come from one resource or parameter. */
    static boolean areSame(ResourceAttribute one, ResourceAttribute other) {
        if (one.value() instanceof UnknownValue unknown) {
            return unknown.targets().size() == 1
                    && other.value() instanceof UnknownValue second
                    && unknown.with(second.parts()).equals(second);
        }
        return !nameOf(one).isEmpty() && nameOf(one).equals(nameOf(other));
    }

    /** Returns the hosts to which a record leads. */
    static Stream<ResourceAttribute> targetsOf(CloudResource record) {
        return Stream.concat(record.get("records").elements().stream(), Stream.of(record.get("alias")))
                .filter(ResourceAttribute::isPresent);
    }

    /** Follows a host's name through the simple records of the files. */
    ResourceAttribute resolved(ResourceAttribute name) {
        ResourceAttribute host = name;
        for (int i = 0; i < ALIASES_MAX; i++) {
            host = targetOfSimpleRecord(host).orElse(host);
        }
        return host;
    }

    private Optional<ResourceAttribute> targetOfSimpleRecord(ResourceAttribute host) {
        return inventory.all(ResourceKind.DNS_RECORD).stream()
                .filter(each -> DnsRecords.policyOf(each).isEmpty() && names(host, each))
                .flatMap(EndpointHosts::targetsOf)
                .findFirst();
    }

    /** Returns true if a record is known to lead to a host. */
    boolean leadsTo(CloudResource record, ResourceAttribute host) {
        return targetsOf(record).anyMatch(each -> areSame(resolved(host), resolved(each)));
    }

    /** Returns true if a record leads to a load balancer or an API. */
    boolean leadsToApplication(CloudResource record) {
        return targetsOf(record).map(this::resolved).anyMatch(each -> isLoadBalancer(each) || hidesApplication(each));
    }

    /** Returns true for a bucket or a database, which answers without the application. */
    boolean isDataStore(ResourceAttribute host) {
        return matches(
                resolved(host), "(.*\\.)?(s3|rds)[.-](.*\\.)?amazonaws\\.com", "aws_(s3|rds|db)_.*|AWS::(S3|RDS)::.*");
    }

    /** Returns the region of the host that a check probes. The user can state it. */
    Optional<String> regionProbedBy(CloudResource check) {
        ResourceAttribute stated = check.get("watches");
        return stated.isPresent() ? Optional.of(stated.region()) : regionOf(probedBy(check));
    }

    /** Returns the one region that a host name contains, or that the resources behind it are in. */
    Optional<String> regionOf(ResourceAttribute host) {
        return regionNamedBy(resolved(host)).or(() -> regionNamedBy(host));
    }

    private Optional<String> regionNamedBy(ResourceAttribute host) {
        Set<String> regions = new TreeSet<>();
        if (host.value() instanceof UnknownValue) {
            ResourceLinks.mentioned(host, inventory.all()).stream()
                    .filter(each -> !each.declaration().type().matches("(?i).*(route53|cloudfront|random_).*"))
                    .forEach(each -> each.get("region").comparable().ifPresent(regions::add));
        } else {
            REGION_IN_TEXT.matcher(host.comparable().orElse("")).results().forEach(each -> regions.add(each.group()));
        }
        return regions.size() == 1 ? regions.stream().findFirst() : Optional.empty();
    }

    /** Returns true if a host is inside a VPC. */
    boolean isPrivate(ResourceAttribute name) {
        ResourceAttribute host = resolved(name);
        List<CloudResource> targets = targets(host);
        return PRIVATE_HOSTS.matcher(nameOf(host)).matches()
                || (!targets.isEmpty() && targets.stream().allMatch(this::isPrivate));
    }

    boolean isLoadBalancer(ResourceAttribute host) {
        return matches(
                host, ".*\\.elb\\..*amazonaws\\.com", "aws_[ae]?lb|AWS::ElasticLoadBalancing(V2)?::LoadBalancer");
    }

    /** Returns true for a service that stays healthy whatever the state of the application behind it. */
    boolean hidesApplication(ResourceAttribute host) {
        return matches(
                host, ".*\\.(execute-api\\..*amazonaws\\.com|cloudfront\\.net)", "(?i).*(api_?gateway|cloudfront).*");
    }

    /** Returns true if a host accepts connections while its application is down. A Network Load Balancer passes them on. */
    boolean acceptsForTargets(ResourceAttribute name) {
        ResourceAttribute host = resolved(name);
        boolean isNetwork = nameOf(host).matches(".*\\.elb\\.[a-z0-9-]+\\.amazonaws\\.com")
                || targets(host).stream()
                        .anyMatch(each -> each.get("load_balancer_type").is("network"));
        return hidesApplication(host) || (isLoadBalancer(host) && !isNetwork);
    }

    private boolean matches(ResourceAttribute host, String names, String types) {
        return nameOf(host).matches(names)
                || targets(host).stream()
                        .anyMatch(each -> each.declaration().type().matches(types));
    }

    /** The host name of a database or a proxy starts with its identifier. */
    private List<CloudResource> targets(ResourceAttribute host) {
        if (host.value() instanceof UnknownValue) {
            return ResourceLinks.mentioned(host, inventory.all());
        }
        String text = nameOf(host);
        if (!text.contains(".rds.amazonaws.com")) {
            return inventory.all().stream()
                    .filter(each -> host.is(each.address()) || areSame(host, each.get("dns_name")))
                    .toList();
        }
        String identifier = text.substring(0, text.indexOf('.'));
        boolean ofCluster = text.contains(".cluster-");
        return inventory.all().stream()
                .filter(each -> ADDRESSED.contains(each.kind()))
                .filter(each -> (each.kind() == ResourceKind.AURORA_CLUSTER) == ofCluster
                        && each.get("name").is(identifier))
                .toList();
    }

    private boolean isPrivate(CloudResource target) {
        if (target.kind() == ResourceKind.LOAD_BALANCER) {
            return target.get("internal").is("true") || target.get("internal").is("internal");
        }
        List<CloudResource> parts = new ArrayList<>(List.of(target));
        if (target.kind() == ResourceKind.AURORA_CLUSTER) {
            parts.addAll(AuroraSettings.instancesOf(target, inventory));
        }
        return ADDRESSED.contains(target.kind())
                && parts.stream()
                        .noneMatch(each -> each.get("publicly_accessible").is("true"));
    }
}
