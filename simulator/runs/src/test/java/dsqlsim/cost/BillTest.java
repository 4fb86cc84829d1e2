package dsqlsim.cost;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import dsqlsim.architecture.Deployment.Footprint;
import dsqlsim.architecture.Deployment.Footprint.Compute;
import dsqlsim.ledger.Preset;
import dsqlsim.ledger.Settings;
import dsqlsim.measure.counts.Usage;
import dsqlsim.measure.counts.Usage.SizeCount;
import dsqlsim.report.CostEstimate;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class BillTest {
    private static final Footprint ONE_REGION = new Footprint(Compute.REQUESTS, 0, 1, 1, 0);
    private static final Footprint TWO_REGIONS = new Footprint(Compute.REQUESTS, 0, 2, 2, 0);
    /** 100 writes a second of one row each, for a minute. */
    private static final Usage HUNDRED_WRITES = usage(60, 0, 6000, 6000, 6000);

    private static final Settings SETTINGS = Settings.of(Preset.AWS, false, Map.of());

    @Test
    void aSecondRegionBillsWritesAgainAndReadsNot() {
        Usage mixed = usage(60, 6000, 6000, 6000, 12000);
        CostEstimate one = Bill.of(ONE_REGION, mixed, 0, SETTINGS);
        CostEstimate two = Bill.of(TWO_REGIONS, mixed, 0, SETTINGS);
        assertThat(item(two, "multi-region write DPU").quantity())
                .isEqualTo(item(one, "write DPU").quantity());
        assertThat(item(two, "read DPU").amount())
                .isEqualTo(item(one, "read DPU").amount());
        assertThat(two.total()).isCloseTo(one.total() + item(one, "write DPU").amount(), within(1e-9));
    }

    @Test
    void storageIsBilledInEachRegion() {
        CostEstimate two = Bill.of(TWO_REGIONS, HUNDRED_WRITES, 1_000_000, SETTINGS);
        assertThat(item(two, "storage").quantity()).isCloseTo(2 * 1e6 / (1 << 20), within(1e-9));
        assertThat(item(two, "storage").amount()).isCloseTo(0.629, within(0.001));
    }

    @Test
    void anIdleInstanceOfUnlimitedCapacityHasItsLeastCapacity() {
        assertThat(hours(Compute.CAPACITY, "engine.capacity", "unlimited")).isCloseTo(2 * 0.5 * 0.12, within(1e-9));
    }

    @Test
    void anInstanceIsBilledAtItsSimulatedSize() {
        String size = "engine.capacity";
        assertThat(hours(Compute.CAPACITY, size, "2")).isCloseTo(2 * 0.26, within(1e-9));
        assertThat(hours(Compute.CAPACITY, size, "16")).isCloseTo(2 * 2.08, within(1e-9));
        assertThat(hours(Compute.CAPACITY, "aurora.readers", "1")).isCloseTo(2 * 2.08, within(1e-9));
        assertThat(hours(Compute.CAPACITY, "aurora.reader-sizes", "rising")).isCloseTo(3 * 2.08, within(1e-9));
        assertThat(hours(Compute.CAPACITY, "aurora.reader-sizes", "falling")).isCloseTo(1.5 * 2.08, within(1e-9));
        assertThat(hours(Compute.CAPACITY, "rds.deployment", "instance")).isCloseTo(2 * 1.8, within(1e-9));
        assertThat(hours(Compute.INSTANCES, size, "4")).isCloseTo(2 * 0.192, within(1e-9));
        assertThat(hours(Compute.INSTANCES, size, "16")).isCloseTo(2 * 0.768, within(1e-9));
    }

    @Test
    void aStatedPriceIsThatOfTheWholeInstance() {
        assertThat(hours(Compute.CAPACITY, "cost.aurora-instance-price", "0.5")).isCloseTo(1, within(1e-9));
        assertThat(hours(Compute.INSTANCES, "cost.instance-price", "0.5")).isCloseTo(1, within(1e-9));
    }

    /** Returns the hourly price of two idle instances in one region. */
    private static double hours(Compute compute, String setting, String value) {
        Settings settings = SETTINGS.with(setting, value);
        Footprint footprint = new Footprint(compute, 2, 1, 1, 0);
        return Bill.of(footprint, usage(60, 60, 0, 0, 60), 0, settings)
                        .items()
                        .get(0)
                        .amount()
                / 720;
    }

    @Test
    void machinesCostTheSameWhateverTheyDo() {
        CostEstimate bill = Bill.of(new Footprint(Compute.INSTANCES, 3, 3, 3, 2), HUNDRED_WRITES, 0, SETTINGS);
        assertThat(item(bill, "instance hours").amount()).isCloseTo(3 * 720 * 16 * 0.048, within(1e-9));
        assertThat(item(bill, "transfer between regions").quantity())
                .isCloseTo(2 * 100 * 1024 * 2_592_000.0 / (1 << 30), within(1e-6));
    }

    @Test
    void nothingIsSaidOfARunWithoutTime() {
        assertThat(Bill.of(ONE_REGION, usage(0, 0, 0, 0, 0), 0, SETTINGS)).isNull();
    }

    private static CostEstimate.Item item(CostEstimate bill, String name) {
        return bill.items().stream()
                .filter(each -> each.name().equals(name))
                .findFirst()
                .orElseThrow();
    }

    @Test
    void pricesAreThoseOfTheRegionWhereKnownAndSaySo() {
        CostEstimate.Item seoul = item(
                Bill.of(ONE_REGION, HUNDRED_WRITES, 0, SETTINGS, "ap-northeast-2", false, "dsql-single-region"),
                "write DPU");
        assertThat(seoul.price()).isCloseTo(10e-6, within(1e-12));
        assertThat(seoul.priceRegion()).isEqualTo("ap-northeast-2");
        CostEstimate.Item unknown = item(
                Bill.of(ONE_REGION, HUNDRED_WRITES, 0, SETTINGS, "sa-east-1", false, "dsql-single-region"),
                "write DPU");
        assertThat(unknown.price()).isCloseTo(8e-6, within(1e-12));
        assertThat(unknown.priceRegion()).isEqualTo("us-east-1");
        CostEstimate.Item own = item(
                Bill.of(
                        ONE_REGION,
                        HUNDRED_WRITES,
                        0,
                        SETTINGS.with("cost.dpu-price", "7"),
                        "ap-northeast-2",
                        false,
                        "dsql-single-region"),
                "write DPU");
        assertThat(own.price()).isCloseTo(7e-6, within(1e-12));
        assertThat(own.priceRegion()).isNull();
    }

    @Test
    void everyArchitectureBillsItsRetainedBackups() {
        Settings daily = SETTINGS.with("backup.every", "24h")
                .with("backup.data-size", "800GB")
                .with("backup.point-in-time-window", "7d");
        Footprint aurora = new Footprint(Compute.CAPACITY, 2, 1, 1, 0);
        Footprint server = new Footprint(Compute.INSTANCES, 1, 1, 1, 0);

        assertThat(Bill.of(ONE_REGION, HUNDRED_WRITES, 0, daily).assumedAmount())
                .isCloseTo(2_800, within(0.01));
        assertThat(backups(ONE_REGION, daily.with("backup.every", "1h"))).isCloseTo(67_200, within(0.01));
        assertThat(backups(ONE_REGION, daily.with("backup.every", "never"))).isZero();
        assertThat(backups(server, daily)).isCloseTo(7 * 800 * 0.023, within(0.01));
        assertThat(backups(aurora, daily)).isCloseTo(28 * 800 * 0.021, within(0.01));
        assertThat(backups(aurora, daily.with("backup.retention", "10d"))).isCloseTo(3 * 800 * 0.021, within(0.01));
        assertThat(item(Bill.of(aurora, HUNDRED_WRITES, 0, daily), "continuous backup")
                        .quantity())
                .isCloseTo(7 * 86_400 * 100.0 / (1 << 20), within(0.01));
    }

    private static double backups(Footprint footprint, Settings settings) {
        return Bill.of(footprint, HUNDRED_WRITES, 0, settings).items().stream()
                .filter(each -> each.name().equals("retained backups"))
                .mapToDouble(CostEstimate.Item::amount)
                .sum();
    }

    /** Returns usage from totals. Each attempt reads one row, and the written rows are spread evenly. */
    private static Usage usage(double seconds, long reading, long writing, long rows, long statements) {
        int each = writing == 0 ? 0 : (int) (rows / writing);
        long larger = writing == 0 ? 0 : rows % writing;
        List<SizeCount> sizes = List.of(
                new SizeCount(1, 0, 0, reading),
                new SizeCount(1, each, 0, writing - larger),
                new SizeCount(1, each + 1, 0, larger));
        return new Usage("whole", seconds, reading, writing, rows, statements, sizes);
    }
}
