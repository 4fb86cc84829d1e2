package dsqlsim.importer.infrastructure;

import com.google.common.math.DoubleMath;
import dsqlsim.importer.infrastructure.SystemSketch.SketchedSetting;
import dsqlsim.ledger.AcuRange;
import dsqlsim.ledger.AssumedValue;
import dsqlsim.ledger.Ledger;
import dsqlsim.ledger.Preset;
import dsqlsim.ledger.Settings;
import dsqlsim.yaml.YamlScalar;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Translates instance classes into capacity and prices. The model has one size, so it takes the writer's and the total price. */
final class InstanceSizes {
    private static final String SERVERLESS = "db.serverless";
    private static final String MYSQL = "mysql-connections";
    private static final double GIB = 1 << 30;

    private static final double ACU_PER_PROCESSOR =
            Double.parseDouble(Ledger.find(AcuRange.PER_PROCESSOR).orElseThrow().awsSingle());

    private final SystemSketch sketch;
    private final CloudResource primary;
    private final boolean ioOptimized;
    private final boolean auroraMysql;

    /** The section of {@link RdsFacts} with the prices of the instances. */
    private final String prices;

    InstanceSizes(SystemSketch sketch) {
        this.sketch = sketch;
        primary = sketch.firstCluster();
        prices = RdsDatabases.isRds(primary) ? "large-rds-instances" : "large-instances";
        ioOptimized =
                !RdsDatabases.isRds(primary) && primary.get("storage_type").is("aurora-iopt1");
        auroraMysql = sketch.isMysql();
    }

    /**
     * Sets the capacity and the prices.
     *
     * @param instances the primary cluster's instances in the files
     * @param undeclared the number of further instances, from auto scaling or as standbys
     * @param simulated the number of instances that the model bills in all regions
     */
    void translate(List<CloudResource> instances, int undeclared, int simulated) {
        sketch.cleared.addAll(List.of("cost.aurora-instance-price", AcuRange.SETTING));
        if (ioOptimized) {
            sketch.set("cost.aurora-io-price", 0, primary);
            sketch.assume("cost.aurora-storage-price", RdsFacts.number("io-optimized", "storage-price"), primary);
        }
        CloudResource writer = writer(instances);
        new StatedConnections(sketch).translate(primary, writer);
        List<CloudResource> billed = new ArrayList<>(instances);
        billed.addAll(Collections.nCopies(undeclared, writer));
        checkSuccessor(writer, instances, primary);
        for (CloudResource cluster : sketch.database.clusters()) {
            if (cluster != primary) {
                List<CloudResource> own = AuroraSettings.instancesOf(cluster, sketch.inventory);
                billed.addAll(own);
                checkSuccessor(writer, own, cluster);
            }
        }
        for (CloudResource each : billed) {
            if (!classOf(each).equals(classOf(writer))) {
                sketch.approximate(
                        each, "the instances differ, and all have the capacity of the writer, " + classOf(writer));
            }
        }
        if (classOf(writer).equals(SERVERLESS)) {
            sketch.assume("engine.capacity", processors(writer, primary), primary);
            serverless(writer, instances);
            billed.stream()
                    .filter(each -> priceOf(each).isPresent())
                    .forEach(each -> sketch.approximate(each, classOf(each) + " is billed as a serverless instance"));
        } else {
            InstanceClass.of(classOf(writer))
                    .memoryGib()
                    .map(each -> auroraMysql ? mysqlConnections(each) : postgresConnections(each))
                    .filter(each -> auroraMysql || each < RdsFacts.number("connections", "most"))
                    .ifPresent(each -> limitConnections(writer, each, "the writer's memory"));
            sketch.set("engine.capacity", processors(writer, primary), writer);
            price(writer, billed, simulated);
        }
    }

    /** Only a Terraform state names the writer. Otherwise it is assumed to be the smallest instance of the first promotion tier. */
    private CloudResource writer(List<CloudResource> instances) {
        for (CloudResource each : instances) {
            if (each.get("writer").isOn()) {
                return each;
            }
        }
        CloudResource writer = Collections.min(
                instances,
                Comparator.comparingInt(InstanceSizes::tier).thenComparingInt(each -> processors(each, primary)));
        if (instances.stream().anyMatch(each -> !classOf(each).equals(classOf(writer)))) {
            sketch.approximate(
                    writer,
                    writer.address() + " is assumed to be the writer, as the smallest instance of the first promotion"
                            + " tier (--value ADDRESS.writer=true names the writer)");
        }
        return writer;
    }

    /** Aurora promotes the largest reader of the first tier. */
    private void checkSuccessor(CloudResource writer, List<CloudResource> instances, CloudResource cluster) {
        int needed = processors(writer, primary);
        instances.stream()
                .filter(each -> each != writer)
                .min(Comparator.comparingInt(InstanceSizes::tier).thenComparingInt(each -> -processors(each, cluster)))
                .filter(each -> processors(each, cluster) < needed)
                .ifPresent(each -> sketch.report(
                        cluster == primary ? FindingKind.SMALL_STANDBY : FindingKind.SMALL_SECONDARY,
                        each,
                        "a failover promotes this instance, which has " + processors(each, cluster)
                                + " of the writer's " + needed
                                + " processors, but the model keeps the writer's capacity"));
    }

    private static double postgresConnections(double memoryGib) {
        return memoryGib * GIB / RdsFacts.number("connections", "bytes");
    }

    private static double mysqlConnections(double memoryGib) {
        double limit = RdsFacts.number(MYSQL, "small-step");
        for (String size : List.of("small", "large")) {
            double doublings = DoubleMath.log2(memoryGib * GIB / RdsFacts.number(MYSQL, size + "-bytes"));
            limit = Math.max(limit, Math.rint(doublings) * RdsFacts.number(MYSQL, size + "-step"));
        }
        return limit;
    }

    /** Sets the default limit, unless the files state one. A value in the user's scenario is kept. */
    private void limitConnections(CloudResource writer, double limit, String cause) {
        if (sketch.settings.containsKey("engine.max-connections")) {
            return;
        }
        sketch.fallbacks.put(
                "engine.max-connections",
                new SketchedSetting(AssumedValue.of(Integer.toString((int) limit)), writer.address()));
        sketch.caveats.add(cause + " allows at most " + (int) limit + " connections by default; set"
                + " engine.max-connections to the result of SHOW max_connections");
    }

    private static double acusMax(CloudResource cluster) {
        return cluster.get("max_capacity").number(0.5, 256);
    }

    private static int tier(CloudResource instance) {
        return instance.get("promotion_tier").whole(0, 15, 1);
    }

    private static String classOf(CloudResource instance) {
        return instance.get("instance_class")
                .matching(InstanceClass.NAME, "an instance class such as db.r6g.large", "CLASS");
    }

    private static int processors(CloudResource instance, CloudResource cluster) {
        return classOf(instance).equals(SERVERLESS)
                ? (int) Math.ceil(acusMax(cluster) / ACU_PER_PROCESSOR)
                : InstanceClass.of(classOf(instance)).processors();
    }

    private Optional<Double> priceOf(CloudResource instance) {
        return classOf(instance).equals(SERVERLESS)
                ? Optional.empty()
                : Optional.of(InstanceClass.of(classOf(instance)).price(prices));
    }

    private void price(CloudResource writer, List<CloudResource> billed, int simulated) {
        double total = 0;
        for (CloudResource each : billed) {
            total += priceOf(each).orElse(priceOf(writer).orElseThrow());
            if (priceOf(each).isEmpty()) {
                sketch.approximate(each, "no hourly price is known for " + classOf(each) + ", so it has the writer's");
                sketch.report(
                        each.mayBeIn(primary.region()) ? FindingKind.SMALL_STANDBY : FindingKind.SMALL_SECONDARY,
                        each,
                        "beside a provisioned writer, a serverless instance is simulated without the time that it"
                                + " needs to grow. Check that its minimum capacity serves the load");
                continue;
            }
            InstanceClass own = InstanceClass.of(classOf(each));
            if (!own.pricedFamily(prices).equals(own.family())) {
                sketch.approximate(
                        each,
                        "no price is known for " + classOf(each) + ", so it has that of the family "
                                + own.pricedFamily(prices) + " until you set cost.aurora-instance-price");
            }
        }
        double factor = ioOptimized ? RdsFacts.number("io-optimized", "instance-factor") : 1;
        sketch.assume("cost.aurora-instance-price", Math.rint(total * factor / simulated * 1e6) / 1e6, writer);
        if (billed.size() != simulated
                || billed.stream().anyMatch(each -> !priceOf(each).equals(priceOf(writer)))) {
            sketch.caveats.add("cost.aurora-instance-price is the price of all " + billed.size()
                    + " instances, divided by the " + simulated + " that are simulated");
        }
        if (!sketch.regions.equals(List.of("us-east-1"))) {
            sketch.caveats.add("cost.aurora-instance-price uses the prices of us-east-1");
        }
    }

    private static double acusMin(CloudResource cluster) {
        return cluster.get("min_capacity").number(0, acusMax(cluster));
    }

    /** The model has one range. It takes the lowest minimum, because a failover can promote that cluster. */
    private void serverless(CloudResource writer, List<CloudResource> instances) {
        double least = acusMin(primary);
        for (CloudResource cluster : sketch.database.clusters()) {
            if (cluster != primary && cluster.get("min_capacity").isPresent() && acusMin(cluster) < least) {
                least = acusMin(cluster);
                sketch.set("cost.acu-least-global", acusMin(primary), primary);
                sketch.approximate(
                        cluster, "all regions are simulated with the lowest minimum capacity of any cluster");
            }
        }
        sketch.set(AcuRange.SETTING, YamlScalar.number(least) + ".." + YamlScalar.number(acusMax(primary)), primary);
        double limit = auroraMysql
                ? Math.max(
                        RdsFacts.number(MYSQL, "serverless-least"),
                        mysqlConnections(acusMax(primary) * RdsFacts.number(MYSQL, "acu-gib")))
                : new AcuRange(least, acusMax(primary)).connections(Settings.of(Preset.AWS, false, Map.of()));
        if (auroraMysql || limit < RdsFacts.number("connections", "most")) {
            limitConnections(writer, limit, "the capacity range");
        }
        if (instances.size() > 1
                && instances.stream()
                        .allMatch(each -> each == writer
                                || (classOf(each).equals(SERVERLESS) && !AcuRange.followsWriter(tier(each))))) {
            sketch.set("aurora.reader-tiers", "independent", primary);
        } else if (instances.stream()
                        .filter(each -> each != writer && AcuRange.followsWriter(tier(each)))
                        .count()
                > 2) {
            sketch.set("aurora.reader-tiers", "equal", primary); // By default, only two readers follow the writer.
        }
        if (ioOptimized) {
            sketch.assume("cost.acu-price", RdsFacts.number("io-optimized", "acu-price"), primary);
        }
        if (least == 0) {
            sketch.approximate(writer, "an idle instance keeps 0.5 ACU, because its pause at 0 ACU is not modelled");
        }
    }
}
