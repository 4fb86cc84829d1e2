package dsqlsim.importer.infrastructure;

import com.google.common.primitives.Ints;
import dsqlsim.importer.infrastructure.AttributeValue.TextValue;
import dsqlsim.importer.infrastructure.HealthSignal.ProbeTimers;
import dsqlsim.importer.infrastructure.HealthSignal.SignalResponse;
import dsqlsim.importer.infrastructure.SystemSketch.SketchedSetting;
import dsqlsim.ledger.AssumedValue;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Translates the health checks and the keep-alive of load balancers. The files do not show which of them lead to the database, so the
 * slowest of a region counts. For the same reason, a value that cannot be read stops no import: AWS's default stands in, marked as assumed.
 */
final class LoadBalancerTimers {
    /** The value of a setting, its upper end, and the attributes that it comes from. */
    private record BalancerTimer(CloudResource source, int seconds, String value, List<ResourceAttribute> attributes) {}

    private LoadBalancerTimers() {}

    /** {@code homes} are the regions of the workloads. The load balancers of a standby do not serve their users. */
    static void translate(SystemSketch sketch, List<String> homes) {
        setForHomes(
                sketch,
                "application.health-check",
                FindingKind.SLOW_ZONE_CHECK,
                homes,
                near(sketch, ResourceKind.TARGET_GROUP)
                        .filter(each -> !each.get("target_type").is("lambda"))
                        .map(LoadBalancerTimers::healthCheck)
                        .toList());
        setForHomes(
                sketch,
                "application.keep-alive",
                FindingKind.UNVERIFIED_STANDBY,
                homes,
                near(sketch, ResourceKind.LOAD_BALANCER)
                        .filter(each -> Stream.of("network", "gateway").noneMatch(each.get("load_balancer_type")::is))
                        .map(LoadBalancerTimers::keepAlive)
                        .toList());
    }

    /** Returns the health of a load balancer in a region, as the alias of {@code record} evaluates it. */
    static HealthSignal targetHealth(SystemSketch sketch, CloudResource record, String region) {
        List<CloudResource> groups = ResourceLinks.in(region, sketch.inventory.all(ResourceKind.TARGET_GROUP));
        // The checks of a Lambda target are off by default.
        List<CloudResource> checked = groups.stream()
                .filter(each -> each.get("target_type").is("lambda")
                        ? each.get("enabled").is("true")
                        : !each.get("enabled").is("false"))
                .toList();
        if (checked.isEmpty() && !groups.isEmpty()) {
            return HealthSignal.of(
                    record, SignalResponse.STAYS_HEALTHY, "no target group in " + region + " has a health check");
        }
        HealthSignal signal = HealthSignal.of(record, SignalResponse.DETECTS, "");
        sketch.approximate(
                record,
                "the health of a load balancer is simulated as the check of its slowest target group, with one more probe");
        return checked.stream()
                .map(each -> signal.with(new ProbeTimers(
                        number(each.get("interval"), 5, 300).orElse(30),
                        number(each.get("unhealthy_threshold"), 2, 10).orElse(2) + 1,
                        false)))
                .max(Comparator.comparingInt(HealthSignal::seconds))
                .orElse(signal);
    }

    private static Stream<CloudResource> near(SystemSketch sketch, ResourceKind kind) {
        return sketch.inventory.all(kind).stream()
                .filter(each -> sketch.regions.stream().anyMatch(each::mayBeIn));
    }

    /** The first failed check starts up to one interval after the failure, and the last one ends with its timeout. */
    private static BalancerTimer healthCheck(CloudResource group) {
        ResourceAttribute interval = group.get("interval");
        ResourceAttribute threshold = group.get("unhealthy_threshold");
        ResourceAttribute timeout = group.get("timeout");
        int step = number(interval, 5, 300).orElse(30);
        int most = step * number(threshold, 2, 10).orElse(2)
                + number(timeout, 2, 120).orElse(5);
        return new BalancerTimer(
                group, most, "uniform(" + (most - step) + "s, " + most + "s)", List.of(interval, threshold, timeout));
    }

    private static BalancerTimer keepAlive(CloudResource balancer) {
        ResourceAttribute stated = balancer.declaration().isInTemplate()
                ? balancer.get("attributes").get("client_keep_alive.seconds")
                : balancer.get("client_keep_alive");
        int seconds = number(stated, 60, 604_800).orElse(3_600);
        return new BalancerTimer(balancer, seconds, seconds + "s", List.of(stated));
    }

    private static Optional<Integer> number(ResourceAttribute attribute, int least, int most) {
        return isKnown(attribute)
                ? Optional.of(Ints.constrainToRange(Integer.parseInt(attribute.compared()), least, most))
                : Optional.empty();
    }

    private static boolean isKnown(ResourceAttribute attribute) {
        return attribute.value() instanceof TextValue text && !text.sensitive() && Ints.tryParse(text.text()) != null;
    }

    /** A setting has one value, so it takes that of the fastest home region. A slower home region gets the finding. */
    private static void setForHomes(
            SystemSketch sketch, String id, FindingKind finding, List<String> homes, List<BalancerTimer> timers) {
        List<List<BalancerTimer>> byHome = homes.stream()
                .map(home -> timers.stream()
                        .filter(each -> each.source.mayBeIn(home))
                        .toList())
                .filter(each -> !each.isEmpty())
                .sorted(Comparator.comparingInt(each -> slowest(each).seconds))
                .toList();
        if (byHome.isEmpty()) {
            return;
        }
        setSlowest(sketch, id, finding, byHome.getFirst());
        BalancerTimer simulated = slowest(byHome.getFirst());
        for (BalancerTimer each : timers) {
            if (each.seconds > simulated.seconds) {
                String difference = id + " is " + each.value + " at " + each.source.address() + ", but "
                        + simulated.value + " is simulated in all regions";
                if (homes.stream().anyMatch(each.source::mayBeIn)) {
                    sketch.report(finding, each.source, difference);
                } else {
                    sketch.approximate(each.source, difference);
                }
            }
        }
    }

    private static BalancerTimer slowest(List<BalancerTimer> timers) {
        return Collections.max(timers, Comparator.comparingInt(BalancerTimer::seconds));
    }

    private static void setSlowest(SystemSketch sketch, String id, FindingKind finding, List<BalancerTimer> timers) {
        List<ResourceAttribute> stated = timers.stream()
                .flatMap(each -> each.attributes.stream())
                .filter(ResourceAttribute::isPresent)
                .toList();
        if (stated.isEmpty()) {
            return;
        }
        BalancerTimer slowest = slowest(timers);
        boolean known = stated.stream().allMatch(LoadBalancerTimers::isKnown);
        if (known) {
            sketch.set(id, slowest.value, slowest.source);
        } else {
            sketch.fallbacks.put(id, new SketchedSetting(AssumedValue.of(slowest.value), slowest.source.address()));
            sketch.report(finding, slowest.source, "the files do not give a value that decides " + id + ". Check it");
        }
        timers.forEach(each -> sketch.approximate(
                each.source,
                id + " is the longest time among the load balancers of the home region"
                        + (known ? "" : ", with AWS's defaults for values that the files leave open")));
    }
}
