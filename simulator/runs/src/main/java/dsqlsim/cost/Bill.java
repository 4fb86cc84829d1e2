package dsqlsim.cost;

import dsqlsim.architecture.Deployment.Footprint;
import dsqlsim.diagnosis.BilledInstances;
import dsqlsim.kernel.LoadScale;
import dsqlsim.ledger.AcuRange;
import dsqlsim.ledger.DataSize;
import dsqlsim.ledger.Settings;
import dsqlsim.ledger.StatedBackups;
import dsqlsim.measure.counts.Usage;
import dsqlsim.measure.plan.StatedLoad;
import dsqlsim.report.CostEstimate;
import dsqlsim.scenario.Scenario;
import dsqlsim.text.Figures;
import dsqlsim.vocabulary.RdsDeployment;
import dsqlsim.workload.ArrivalsSpec;
import dsqlsim.workload.Clients;
import dsqlsim.workload.WorkloadSpec;
import dsqlsim.yaml.YamlScalar;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.DoubleSupplier;
import java.util.function.Supplier;

/**
 * A month of what a run did in normal operation, at list prices: its rates go on for a month, its data are stored for a month.
 * Free tiers, discounts and the clients' own machines are left out.
 */
public final class Bill {
    private static final double HOUR = 3600;
    /** AWS bills storage and transfer by GiB, and calls the unit GB. */
    private static final double GB = 1024.0 * 1024 * 1024;

    private static final double IO_BYTES = 4096;
    private static final int EXAMPLES = 100;
    private static final int EXAMPLE_ROWS = 10_000;
    private static final int PROXY_LEAST_ACU = 8;
    private static final int LEAST_VCPU = 2;
    private static final String CAPACITY = "engine.capacity";
    private static final String LEAST_GLOBAL = "cost.acu-least-global";
    private static final String PROVISIONED_PRICE = "cost.aurora-instance-price";
    private static final List<String> PROCESSOR_PRICES =
            List.of("cost.aurora-processor-price", "cost.rds-processor-price", "cost.processor-price");

    /** Backups that are kept for ever are billed as in their first year's last month. */
    private static final double MAX_RETENTION_NANOS = 365 * 86_400e9;

    private final Footprint footprint;
    private final Usage usage;
    private final Settings settings;
    private final RegionalPrices prices;
    private final DataSize data;
    private final RdsDeployment rds;
    private final boolean server;
    private final boolean planned;
    private final boolean readsOnReaders;
    private final double month;
    private final double times;
    private final List<CostEstimate.Item> items = new ArrayList<>();

    private Bill(
            Footprint footprint,
            Usage usage,
            long rows,
            Settings settings,
            String home,
            boolean readsOnReaders,
            String architecture) {
        this.readsOnReaders = readsOnReaders;
        prices = new RegionalPrices(settings, home);
        this.footprint = footprint;
        this.usage = usage;
        this.settings = settings;
        data = new DataSize(settings, footprint.compute() == Footprint.Compute.INSTANCES, rows);
        boolean oneRegion = footprint.sentTo() == 0;
        rds = oneRegion && footprint.compute() == Footprint.Compute.CAPACITY
                ? RdsDeployment.of(architecture, settings::text)
                : RdsDeployment.NONE;
        server = oneRegion && footprint.compute() == Footprint.Compute.INSTANCES;
        planned = StatedBackups.hasPlan(settings, server) || rds.replicatesLog(settings::text);
        month = settings.nanos("cost.month") / 1e9;
        times = month / usage.seconds();
    }

    /** The estimate for a run; {@code rows} is how many are stored. Null when nothing ran for any time. */
    public static CostEstimate of(Footprint footprint, Usage usage, long rows, Settings settings) {
        return of(footprint, usage, rows, settings, RegionalPrices.BASE_REGION, false, RdsDeployment.ARCHITECTURE);
    }

    /** The estimate at the prices of the database's first region. */
    public static CostEstimate of(
            Footprint footprint,
            Usage usage,
            long rows,
            Settings settings,
            String home,
            boolean readsOnReaders,
            String architecture) {
        if (usage.seconds() <= 0) {
            return null;
        }
        Bill bill = new Bill(footprint, usage, rows, settings, home, readsOnReaders, architecture);
        Optional<AcuRange> range = footprint.compute() == Footprint.Compute.CAPACITY && !bill.rds.isRds()
                ? AcuRange.of(settings)
                : Optional.empty();
        bill.fill(range, () -> settings.number(CAPACITY));
        Bill least = bill;
        if (BilledInstances.assumedProcessors(bill.items).isPresent()) {
            // The parameters of other sizes do not count as used by the run.
            Supplier<Bill> blank =
                    () -> new Bill(footprint, usage, rows, settings.remembering(), home, readsOnReaders, architecture);
            least = cheaper(least, blank.get().fill(Optional.empty(), blank.get()::leastProcessors));
            if (footprint.compute() == Footprint.Compute.CAPACITY && !bill.rds.isRds()) {
                least = cheaper(least, blank.get().fill(Optional.of(AcuRange.WIDEST), () -> 0));
            }
        }
        boolean lower = least.total() < bill.total();
        return new CostEstimate(
                "USD",
                bill.month,
                usage.phase(),
                bill.total(),
                bill.items,
                bill.planned,
                lower ? (Double) least.total() : null,
                lower ? BilledInstances.of(least.items).orElseThrow() : null);
    }

    private static Bill cheaper(Bill one, Bill other) {
        return other.total() < one.total() ? other : one;
    }

    /** Adds all items. Instances are serverless within a range, or else have a number of processors. Returns this bill. */
    private Bill fill(Optional<AcuRange> range, DoubleSupplier processors) {
        switch (footprint.compute()) {
            case REQUESTS -> requests();
            case CAPACITY -> capacity(range, processors);
            case INSTANCES -> instances(processors.getAsDouble());
        }
        transfer();
        backups();
        backupCopies();
        return this;
    }

    private double total() {
        double total = 0; // A stream's sum is rounded in another way in browsers.
        for (CostEstimate.Item each : items) {
            total += each.amount();
        }
        return total;
    }

    /** Returns the smallest size whose processors the load does not saturate. Each size has twice the processors of the last. */
    private double leastProcessors() {
        double statements = usage.statements() / usage.seconds();
        double busy;
        if (footprint.compute() == Footprint.Compute.INSTANCES && !server) {
            // The active replicas of one region share the requests, which include each BEGIN and COMMIT.
            busy = (statements + 2.0 * usage.commits() / usage.seconds())
                    * settings.distribution("active-active-lww.request-time").mean()
                    / 1e9
                    * (footprint.sentTo() + 1)
                    / footprint.machines();
        } else {
            busy = AcuRange.busyProcessors(
                    settings, statements, Math.min(statements, usage.rowsWritten() / usage.seconds()));
        }
        return sizeFor(busy);
    }

    private static double sizeFor(double busyProcessors) {
        double processors = LEAST_VCPU;
        while (processors < busyProcessors && Double.isFinite(processors)) {
            processors *= 2;
        }
        return processors;
    }

    /** Returns the arrival rates of a scenario's open loops. A surge that starts before the measurement replaces the stated rates. */
    public static StatedLoad statedLoad(Scenario scenario) {
        boolean surges = scenario.faults().stream()
                .anyMatch(each -> each.kind().equals("load") && each.atNanos() <= scenario.warmupNanos());
        LoadScale scale = scenario.settings().scale();
        List<List<Double>> rates = new ArrayList<>();
        for (WorkloadSpec workload : scenario.workloads()) {
            if (surges || !(workload.arrivals() instanceof ArrivalsSpec.OpenLoop open)) {
                rates.add(List.of());
            } else if (rates.size() < scale.workloads().size()) {
                rates.add(scale.workloads().get(rates.size()).types().stream()
                        .map(LoadScale.TypeScale::rate)
                        .toList());
            } else {
                double total = workload.transactions().stream()
                        .map(each -> each.weight())
                        .reduce(0.0, Double::sum);
                rates.add(workload.transactions().stream()
                        .map(each -> open.ratePerSecond() * each.weight() / total)
                        .toList());
            }
        }
        return new StatedLoad(
                rates,
                (workload, kind) -> Clients.samplePlans(scenario.workloads(), workload, kind, EXAMPLES, EXAMPLE_ROWS));
    }

    // ---- by what requests use

    private void requests() {
        DpuMeter meter = new DpuMeter(usage, settings, rowSize());
        String rows = ", at " + settings.text("cost.row-size") + " per row";
        dpu("read DPU", meter.read() * times, "bytes read by all attempts" + rows);
        double written = meter.write() * times;
        dpu("write DPU", written, "bytes written by commits" + rows);
        double again = (footprint.writesBilled() - 1) * settings.number("cost.dpu-write-share");
        String where = footprint.writesBilled() > 2 ? "each further peer region" : "the second region";
        dpu("multi-region write DPU", written * again, "the same writes, billed again in " + where);
        dpu("compute DPU", meter.compute() * times, "estimated compute time");
        stored("cost.dsql-storage-price");
    }

    private void dpu(String name, double quantity, String from) {
        add(name, quantity, "DPU", prices.of("cost.dpu-price") / 1e6, "cost.dpu-price", from);
    }

    // ---- by capacity that follows the load

    private void capacity(Optional<AcuRange> range, DoubleSupplier processors) {
        boolean priced = settings.overridden(PROVISIONED_PRICE) && settings.number(PROVISIONED_PRICE) > 0;
        boolean provisioned = range.isEmpty() && (priced || rds.isRds() || hasSize());
        // RDS Proxy bills a provisioned instance by processor, at the price of an ACU.
        double units = provisioned
                ? provisioned(priced, processors.getAsDouble())
                : range.map(this::scaling).orElseGet(this::sizedByLoad);
        if (settings.overridden("aurora.driver")
                && settings.text("aurora.driver").equals("proxy")) {
            int least = provisioned ? LEAST_VCPU : PROXY_LEAST_ACU;
            String unit = provisioned ? "vCPU" : "ACU";
            double billed = Math.max(units, (double) least * footprint.copiesBilled());
            add(
                    "RDS Proxy",
                    billed * month / HOUR,
                    unit + " h",
                    "cost.proxy-price",
                    "one proxy in each region, at " + least + " " + unit + " or more");
        }
        if (rds.isRds()) {
            // Each RDS instance has its own volume, whose price includes the I/O.
            stored("cost.rds-storage-price", footprint.machines());
            return;
        }
        double ios = Math.max((double) usage.writing(), usage.rowsWritten() * rowSize() / IO_BYTES) * times;
        double price = prices.of("cost.aurora-io-price") / 1e6;
        add("write I/Os", ios, "I/O", price, "cost.aurora-io-price", "commits that write");
        add(
                "replicated write I/Os",
                ios * footprint.sentTo(),
                "I/O",
                price,
                "cost.aurora-io-price",
                "the same writes, in every other region");
        stored("cost.aurora-storage-price");
    }

    /** Returns false if instances are simulated with unlimited capacity, as in the ideal preset. */
    private boolean hasSize() {
        return Double.isFinite(settings.number(CAPACITY));
    }

    private boolean hasDefaultSize() {
        return hasSize() && !settings.overridden(CAPACITY);
    }

    /** Bills instances of a fixed size, and returns their processors. */
    private double provisioned(boolean priced, double processors) {
        double each = hasSize() ? processors : sizeFor(busyAcu() / settings.number(AcuRange.PER_PROCESSOR));
        int machines = footprint.machines();
        double all = each * machines;
        int readers = hasSize() ? (int) settings.number("aurora.readers") : 0;
        for (int i = 1; i <= readers; i++) {
            all += switch (settings.text("aurora.reader-sizes")) {
                case "rising" -> Math.scalb(each, i) - each;
                case "falling" -> Math.max(1, Math.floor(Math.scalb(each, -i))) - each;
                default -> 0;
            };
        }
        String setting =
                priced ? PROVISIONED_PRICE : rds.isRds() ? "cost.rds-processor-price" : "cost.aurora-processor-price";
        String from = Figures.counted(machines, "provisioned instance")
                + (priced && !hasSize() ? "" : size(all / machines, each))
                + (settings.stated(setting) ? "" : " at an estimated price")
                + (hasSize() || priced ? "" : ", sized for the load");
        double price = prices.of(setting) * (priced ? 1 : all / machines);
        add("instance hours", machines * month / HOUR, "h", price, setting, from);
        return all;
    }

    private String size(double processors, double ofWriter) {
        return " of " + YamlScalar.number(Math.rint(10 * processors) / 10) + (processors == 1 ? " vCPU" : " vCPUs")
                + (hasDefaultSize() && ofWriter == settings.number(CAPACITY) ? " (the default " + CAPACITY + ")" : "");
    }

    private double busyAcu() {
        return usage.statements() / usage.seconds() * settings.number("cost.acu-per-statement");
    }

    /** Bills instances that scale in the run. The writer and its followers have the size for the whole load. */
    private double scaling(AcuRange range) {
        double busy = AcuRange.busyAcu(settings, (double) usage.statements(), (double)
                        Math.min(usage.statements(), usage.rowsWritten()))
                / usage.seconds()
                / settings.number(AcuRange.UTILIZATION);
        if (footprint.sentTo() > 0 && settings.overridden(LEAST_GLOBAL)) {
            busy = Math.max(busy, settings.number(LEAST_GLOBAL));
        }
        int readers = (int) settings.number("aurora.readers");
        int large = 1;
        for (int i = 0; i < readers; i++) {
            if (AcuRange.followsWriter(AcuRange.tier(settings.text("aurora.reader-tiers"), i, readers))) {
                large++;
            }
        }
        return serverless(
                large, range.clamp(busy), range.min(), readsOnReaders ? ", as if the writer served all reads" : "");
    }

    /** Bills instances of unlimited capacity as serverless ones that scale without delay. */
    private double sizedByLoad() {
        double each = Math.max(settings.number("cost.acu-least"), busyAcu());
        double primary = footprint.sentTo() > 0 ? Math.max(each, settings.number(LEAST_GLOBAL)) : each;
        return serverless(
                1 + (int) settings.number("aurora.readers"),
                primary,
                each,
                " as Serverless, because " + CAPACITY + " is unlimited");
    }

    /** Bills some instances at one capacity and the others at a second one. Returns the total capacity. */
    private double serverless(int count, double acu, double otherAcu, String remark) {
        int others = acu == otherAcu ? 0 : Math.max(0, footprint.machines() - count);
        int first = footprint.machines() - others;
        double units = first * acu + others * otherAcu;
        String from = Figures.counted(first, "instance")
                + atCapacity(acu)
                + (others == 0 ? "" : " and " + others + atCapacity(otherAcu));
        add("ACU hours", units * month / HOUR, "ACU h", "cost.acu-price", from + remark);
        return units;
    }

    private static String atCapacity(double acu) {
        return " at " + YamlScalar.number(Math.rint(10 * acu) / 10) + " ACU";
    }

    // ---- by the hour

    /** Bills self-managed servers and active-active replicas by their processors, unless the scenario prices a whole machine. */
    private void instances(double processors) {
        boolean sized = hasSize() && !settings.overridden("cost.instance-price");
        String setting = sized ? "cost.processor-price" : "cost.instance-price";
        add(
                "instance hours",
                footprint.machines() * month / HOUR,
                "h",
                prices.of(setting) * (sized ? processors : 1),
                setting,
                Figures.counted(footprint.machines(), "machine") + (hasSize() ? size(processors, processors) : ""));
        stored("cost.disk-price");
    }

    // ---- for all

    private void stored(String price) {
        stored(price, footprint.copiesBilled());
    }

    private void stored(String price, int copies) {
        add(
                "storage",
                data.billedGigabytes() * copies,
                "GB month",
                price,
                (data.isStated() ? "the stated data size" : "the rows of all tables") + ", billed " + copies
                        + (copies == 1 ? " time" : " times"));
    }

    private void transfer() {
        add(
                "transfer between regions",
                usage.rowsWritten() * rowSize() * times * footprint.sentTo() / GB,
                "GB",
                "cost.transfer-price",
                "rows written");
    }

    /** DSQL and own machines keep full backups. Aurora and RDS bill only those that outlive the continuous backup. */
    private void backups() {
        boolean aurora = footprint.compute() == Footprint.Compute.CAPACITY;

        long every = settings.nanos(server ? "self-managed.backup-every" : "backup.every");
        double kept = every == Long.MAX_VALUE ? 0 : server ? settings.number("self-managed.backups-kept") : kept(0);
        double logNanos = 0;
        if (server) {
            logNanos = settings.nanos("self-managed.log-every") == Long.MAX_VALUE ? 0 : kept * every;
        } else if (aurora || settings.on("backup.point-in-time")) {
            logNanos = Math.min(MAX_RETENTION_NANOS, (double) settings.nanos("backup.point-in-time-window"));
        }
        if (planned && kept > 0 && rds.isRds()) {
            addBackups("retained backups", changedGigabytes(retentionNanos() - logNanos), "incremental snapshots");
        } else if (planned && kept > 0) {
            kept = aurora ? kept(logNanos) : kept;
            addBackups("retained backups", data.billedGigabytes() * kept, Figures.counted((long) kept, "full backup"));
        }
        addBackups("continuous backup", changedGigabytes(logNanos), "the rows written within its window");
    }

    /** Aurora bills at most one full copy for each day of changes. The same limit is assumed for the others. */
    private double changedGigabytes(double nanos) {
        return Math.min(data.billedGigabytes(), usage.rowsWritten() * rowSize() / usage.seconds() * 86_400 / GB)
                * nanos
                / 86_400e9;
    }

    private double retentionNanos() {
        return Math.min(MAX_RETENTION_NANOS, (double) settings.nanos("backup.retention"));
    }

    /** Returns the mean time between two backups. AWS Backup runs a rule at most hourly. */
    private double scheduleNanos() {
        double every = (double) settings.nanos("backup.every");
        double schedule = every - (planned ? settings.nanos("backup.start-window") : 0);
        return schedule >= HOUR * 1e9 ? schedule : every;
    }

    /** Returns the number of retained backups that are older than some time. */
    private double kept(double ageNanos) {
        return Math.ceil(Math.max(0, retentionNanos() - ageNanos) / scheduleNanos());
    }

    private void addBackups(String name, double gigabytes, String from) {
        String price = switch (footprint.compute()) {
            case REQUESTS -> "cost.dsql-backup-price";
            case CAPACITY -> rds.isRds() ? "cost.rds-backup-price" : "cost.aurora-backup-price";
            case INSTANCES -> "cost.archive-price";
        };
        boolean assumed = footprint.compute() != Footprint.Compute.CAPACITY && !settings.stated(price);
        add(name, gigabytes, "GB month", prices.of(price), price, from, assumed);
    }

    /** Each copy is a full backup, except in RDS. Only a managed service in one region recovers from such copies. */
    private void backupCopies() {
        if (!settings.overridden("backup.copy-to")
                || settings.text("backup.copy-to").equals("none")
                || footprint.copiesBilled() > 1
                || footprint.compute() == Footprint.Compute.INSTANCES
                || !planned) {
            return;
        }
        double size = data.billedGigabytes();
        String place = " in " + settings.text("backup.copy-to");
        double sent = size * month * 1e9 / scheduleNanos();
        if (rds.isRds()) {
            double keptNanos = rds.replicatesLog(settings::text)
                    ? (double) settings.nanos(StatedBackups.WINDOW)
                    : retentionNanos();
            addBackups("backup copies", size + changedGigabytes(keptNanos), "one full copy and its changes" + place);
            sent = changedGigabytes(month * 1e9);
        } else {
            addBackups("backup copies", size * kept(0), (long) kept(0) + " full copies" + place);
        }
        add(
                "backup copy transfer",
                sent,
                "GB",
                "cost.transfer-price",
                rds.isRds() ? "the rows written" : "one full copy every " + Figures.duration(scheduleNanos() / 1e9));
    }

    private double rowSize() {
        return settings.number("cost.row-size");
    }

    private void add(String name, double quantity, String unit, String setting, String from) {
        add(name, quantity, unit, prices.of(setting), setting, from);
    }

    private void add(String name, double quantity, String unit, double price, String setting, String from) {
        add(name, quantity, unit, price, setting, from, false);
    }

    private void add(
            String name, double quantity, String unit, double price, String setting, String from, boolean assumed) {
        if (quantity > 0) {
            items.add(new CostEstimate.Item(
                    name,
                    quantity,
                    unit,
                    price,
                    setting,
                    quantity * price,
                    assumed ? from + CostEstimate.ASSUMED : from,
                    prices.regionOf(setting),
                    assumed,
                    PROCESSOR_PRICES.contains(setting) && hasDefaultSize()
                            ? Integer.valueOf((int) settings.number(CAPACITY))
                            : null));
        }
    }
}
