package dsqlsim.report;

import static org.assertj.core.api.Assertions.assertThat;

import dsqlsim.render.text.TerminalReport;
import dsqlsim.report.AssessmentResult.AssessedArchitecture;
import dsqlsim.report.AssessmentResult.AssessmentFinding;
import dsqlsim.report.AssessmentResult.ClientGroup;
import dsqlsim.report.AssessmentResult.DecidingFact;
import dsqlsim.report.AssessmentResult.DesignPart;
import dsqlsim.report.AssessmentResult.FailureEffect;
import dsqlsim.report.AssessmentResult.MatrixCell;
import dsqlsim.report.AssessmentResult.RetriedOutcomes;
import dsqlsim.report.AssessmentResult.ServiceCurve;
import dsqlsim.report.AssessmentResult.StatedKey;
import dsqlsim.report.EffectDetail.RareMiss;
import dsqlsim.report.EffectDetail.RunExtremes;
import dsqlsim.report.EffectDetail.TransactionToll;
import dsqlsim.report.OutageEvidence.DecidingWait;
import dsqlsim.report.ReviewResult.ReviewedDesign;
import dsqlsim.report.RiskResult.BoundedFigure;
import dsqlsim.report.RiskResult.FailureSource;
import dsqlsim.report.RunResult.ScenarioSource;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** A review recommends only a design that passes, and states what that recommendation needs. */
class ReviewReportTest {
    private static final String ARCHITECTURE = "aurora-multi-az";
    private static final String NEEDS = "It needs";
    private static final String WEAKER_ISOLATION = "in place of serializable";
    private static final String DIFFERENT_REGIONS = "different regions";
    private static final String EVERY_DESIGN = "Every design";
    private static final String LEAVES = "It leaves";
    private static final String IF_RETRIED = "if the application retries";
    private static final String ANNUAL_DOWNTIME = "Annual downtime";

    /** The builder of one design with one row. */
    private static final class Candidate {
        final String name;
        final Verdict verdict;
        final double cost;
        String failure = "zone";
        int attempts = 1;
        boolean retriesInDoubt;
        boolean overwrites;
        long duplicates;
        long inDoubt = 2;
        Map<String, Double> parts = Map.of();
        Double database;
        DecidingWait wait;
        List<MatrixCell> cases = List.of();
        List<AssessmentFinding> findings = new ArrayList<>();
        RunExtremes extremes;
        List<String> assumed = List.of();
        List<FailureSource> rates = List.of();
        String target = "eu-west-1a lost";
        String fact = "DNS TTL";
        RunShare share;
        List<DesignPart> design = List.of();
        List<StatedKey> keys = List.of();
        String instances;
        String witness;
        Double leastCost;
        String priceRegion = "us-east-1";

        /** The cell of a second row, 'Region lost'; null without one. */
        MatrixCell region;

        Candidate(String name, Verdict verdict, double cost) {
            this.name = name;
            this.verdict = verdict;
            this.cost = cost;
        }

        /** Gives the row a finding whose outage waited for a setting. */
        void waitsFor(String title, String phase, String setting) {
            findings.add(new AssessmentFinding(
                    1,
                    ARCHITECTURE,
                    List.of(failure),
                    "rto",
                    "unconfirmed",
                    title,
                    title + ". Case.",
                    target,
                    result().cells().getFirst().effect(),
                    List.of(),
                    null,
                    null,
                    new DecidingWait(phase, null, setting, "60s")));
        }

        AssessmentResult result() {
            TransactionToll toll = new TransactionToll(10L, 0L, inDoubt, duplicates);
            ServiceRecovery both = database == null ? null : new ServiceRecovery(List.of(), 55.0, database, null, null);
            EffectDetail detail = new EffectDetail(
                    false, both, null, toll, null, null, false, extremes, null, null, null, null, null, null, wait);
            FailureEffect effect = new FailureEffect(
                    55.0, 55.0, null, 200, 0.0, parts, null, new ServiceCurve(0, 1, List.of(1.0)), detail);
            MatrixCell cell = new MatrixCell(
                    failure,
                    ARCHITECTURE,
                    "zone",
                    verdict,
                    "cells/zone.yaml",
                    target,
                    List.of(target),
                    effect,
                    2,
                    verdict == Verdict.MET ? 2 : 0,
                    share,
                    null,
                    assumed);
            ClientGroup clients = new ClientGroup(
                    "app",
                    "eu-west-1",
                    List.of("eu-west-1"),
                    List.of(),
                    null,
                    attempts,
                    10,
                    Map.of(),
                    new RetriedOutcomes(false, retriesInDoubt));
            AssessedArchitecture system = new AssessedArchitecture(
                    ARCHITECTURE,
                    verdict,
                    List.of("eu-west-1"),
                    witness,
                    List.of(),
                    List.of(clients),
                    List.of(),
                    cost,
                    0.002,
                    rates.isEmpty() ? null : new BoundedFigure(12, 3, 40),
                    List.of(new DecidingFact(
                            fact, false, "60 s", List.of(failure), false, null, false, false, "routing.dns-ttl")),
                    design,
                    List.of(),
                    rates,
                    overwrites,
                    null,
                    instances,
                    keys,
                    priceRegion,
                    leastCost,
                    cases);
            return new AssessmentResult(
                    AssessmentResult.FORMAT,
                    new ScenarioSource("ledger", null, "0", name + ".yaml"),
                    1,
                    "0.0.0",
                    "model",
                    verdict == null || verdict == Verdict.MET ? Verdict.MET : Verdict.MISSED,
                    verdict == null ? List.of() : List.of(new StatedObjective("zone", 60.0, 0.0)),
                    List.of(system),
                    region == null ? List.of(cell) : List.of(cell, region),
                    findings,
                    null,
                    List.of(),
                    List.of(),
                    List.of(),
                    2,
                    "dsqlsim assess design.yaml --seed 1 --rto 1m --only region,zone --until advice --risk",
                    List.of(),
                    List.of(),
                    null,
                    null,
                    null,
                    null);
        }
    }

    private final Candidate today = new Candidate("today", Verdict.MISSED, 900);
    private final Candidate cheap = new Candidate("cheap", Verdict.MET, 400);
    private final Candidate costly = new Candidate("costly", Verdict.MET, 1_400);

    private static ReviewResult review(Candidate... designs) {
        return ReviewResult.of(
                Stream.of(designs)
                        .map(each -> new ReviewedDesign(each.name, null, each.result()))
                        .toList(),
                "dsqlsim assess");
    }

    private static String plain(String text) {
        return text.replaceAll("(?s)<style>.*</style>|<[^>]*>", " ")
                .replaceAll("&#(39|x27);", "'")
                .replaceAll("[\\\\*]", "")
                .replaceAll("[\\s\u00a0]+", " ");
    }

    private static List<String> formats(ReviewResult review) {
        return Stream.of(
                        AssessmentReport.html(review, List.of()),
                        AssessmentReport.markdown(review, List.of()),
                        TerminalReport.render(AssessmentReport.summary(review), false, 100))
                .map(ReviewReportTest::plain)
                .toList();
    }

    private static void assertSays(ReviewResult review, String... texts) {
        assertThat(formats(review)).allSatisfy(each -> assertThat(each).containsSubsequence(texts));
    }

    @Test
    void overlappingCostsRankNoDesign() {
        costly.leastCost = 400.0;
        assertThat(review(today, costly, cheap).recommended()).isEqualTo("cheap");

        costly.leastCost = 399.0;
        assertThat(review(today, costly, cheap).recommended()).isNull();
        assertThat(review(today, costly).recommended()).isEqualTo("costly");
        assertSays(review(today, costly, cheap), "'costly' and 'cheap' pass", "costs overlap", "$399 to $1,400");

        costly.instances = "2 instances";
        assertSays(review(today, costly, cheap), "$399 to $1,400", "upper end: 2 instances");
    }

    @Test
    void weakerIsolationIsAConditionInTheHeadline() {
        today.keys = List.of(new StatedKey(null, "isolation", "serializable"));
        costly.keys = today.keys;

        assertSays(review(today, cheap), "if the application is correct with read committed " + WEAKER_ISOLATION);
        assertThat(formats(review(today, costly))).noneMatch(each -> each.contains(WEAKER_ISOLATION));
    }

    @Test
    void thePresentSystemWinsIfItPassesAndOtherwiseTheCheapestPass() {
        assertThat(review(costly, cheap).recommended()).isEqualTo("costly");
        assertThat(review(costly, cheap).verdict()).isEqualTo(Verdict.MET);
        assertThat(review(today, costly, cheap).recommended()).isEqualTo("cheap");
        assertThat(review(today, costly, cheap).verdict()).isEqualTo(Verdict.MISSED);
        assertSays(
                review(today, costly, cheap),
                "Recommended: cheap. It is the cheapest",
                "$400 a month instead of $900",
                "'costly' also passes, at $1,400 a month.",
                "Zone lost");
    }

    @Test
    void anUnknownOrUnjudgedDesignIsNeverRecommended() {
        Candidate unknown = new Candidate("unknown", Verdict.UNKNOWN, 1);

        assertThat(review(unknown, today).recommended()).isNull();
        assertSays(review(unknown, today), "No design is recommended", "'unknown' could not be verified");
        assertSays(review(unknown, costly), "Recommended: costly. Only it is shown to meet");
        ReviewResult unjudged = review(new Candidate("a", null, 1), new Candidate("b", null, 2));
        assertThat(unjudged.recommended()).isNull();
        assertSays(unjudged, "No design is recommended. No objective applies");
    }

    @Test
    void aDesignIsNotRecommendedForLackingTheFailureThatThePresentOneMisses() {
        today.failure = "stall";

        assertThat(review(today, cheap).recommended()).isNull();
        assertSays(
                review(today, cheap),
                "No design is recommended. None is shown to do better than 'today'.",
                "'cheap' passes, at $400 a month, but it has no verdict in 'stall'.");
        costly.failure = "stall";
        assertThat(review(today, cheap, costly).recommended()).isEqualTo("costly");
        assertThat(review(new Candidate("unjudged", null, 1), cheap).recommended())
                .isNull();
        costly.target = "reader crashed";
        assertSays(review(today, costly), "different faults in 'stall'", "eu-west-1a lost", "reader crashed");
    }

    @Test
    void theConditionsNameTheStandbyTheOperatorAndWeakEvidence() {
        cheap.design = List.of(new DesignPart("standby", "eu-west-2", "50 % capacity", "", false));
        cheap.fact = DecidingFact.OPERATOR_TIME;
        cheap.share = new RunShare(1, 1, 0.75, null);

        assertSays(
                review(today, cheap),
                NEEDS + " a standby application, which the cost omits: eu-west-2 at 50 % capacity.",
                NEEDS + " an operator in 'Zone lost'. The figures allow 60 s",
                "A PASS can rest on one run",
                "Abort rate");
        assertThat(formats(review(today, costly))).noneMatch(each -> each.contains(NEEDS));
    }

    @Test
    void theDifferencesHaveEveryKeyThatDiffers() {
        today.keys = List.of(
                new StatedKey("app", "deadline", "9s"),
                new StatedKey("app", "arrivals", "7/s"),
                new StatedKey(null, "a pool.every", "1m"));
        cheap.keys = List.of(new StatedKey("renamed", "arrivals", "7/s"), new StatedKey("renamed", "deadline", "2s"));
        cheap.instances = "2 machines of 4 vCPUs";

        assertSays(
                review(today, cheap),
                "2 machines of 4 vCPUs",
                "What differs",
                "deadline",
                "9s",
                "2s",
                "a pool.every",
                "1m",
                "not stated");
        assertThat(formats(review(today, cheap))).noneMatch(each -> each.contains("7/s"));
    }

    private static MatrixCell regionLost(Verdict verdict, boolean recovers, double lossSeconds) {
        EffectDetail detail = new EffectDetail(
                !recovers, null, null, null, null, null, false, null, null, null, null, null, null, null, null);
        Double rto = recovers ? (Double) 50.0 : null;
        FailureEffect effect = new FailureEffect(
                rto, rto, null, 200, lossSeconds, Map.of(), null, new ServiceCurve(0, 1, List.of(1.0)), detail);
        return new MatrixCell(
                "region", ARCHITECTURE, "zone", verdict, "", "lost", List.of(), effect, 2, 0, null, null, List.of());
    }

    @Test
    void aDesignThatStaysDownWhereOthersAreJudgedIsNeverRecommended() {
        today.region = regionLost(Verdict.MISSED, false, 0);
        cheap.region = regionLost(null, false, 0);
        costly.region = regionLost(Verdict.MET, true, 0);

        assertThat(review(today, cheap).recommended()).isNull();
        assertSays(
                review(today, cheap),
                "None is shown to meet the objectives.",
                "'cheap' passes its judged failures, at $400 a month, but it stays down until the repair in 'Region lost'.");
        assertSays(review(today, cheap, costly), "Recommended: costly. Only it is shown to meet the objectives.");
        assertThat(review(cheap, costly).recommended()).isEqualTo("costly");
    }

    @Test
    void anOutageThatNoObjectiveCoversIsInTheHeadlineAndCountsIfItIsNew() {
        today.region = regionLost(null, false, 0);
        cheap.region = regionLost(null, false, 0);
        costly.region = regionLost(null, true, 0);

        assertSays(
                review(today, cheap, costly),
                "Recommended: cheap.",
                "It stays down until the repair in 'Region lost', where no RTO judges it.",
                "Compared with");
        today.region = regionLost(null, true, 0);
        assertThat(review(today, cheap, costly).recommended()).isEqualTo("costly");
        assertThat(review(today, cheap).recommended()).isEqualTo("cheap");
    }

    @Test
    void aFailWithinItsRtoMarksTheLoss() {
        today.region = regionLost(Verdict.MISSED, true, 0.4);

        assertThat(TerminalReport.render(AssessmentReport.summary(review(today, cheap)), false, 100))
                .containsSubsequence("FAIL 50 s", "loss 400 ms > RPO");
    }

    @Test
    void aDesignThatCanCommitTwiceOrOverwriteComesLast() {
        cheap.attempts = 3;
        cheap.retriesInDoubt = true;
        cheap.duplicates = 3;
        Candidate overwriting = new Candidate("overwriting", Verdict.MET, 100);
        overwriting.overwrites = true;

        assertSays(
                review(today, cheap, overwriting, costly),
                "Recommended: costly",
                "'cheap' also passes, at $400 a month, but it can commit twice.",
                "'overwriting' also passes, at $100 a month, but it can overwrite updates.",
                "3 duplicate transactions on 'cheap' in 'Zone lost'");
        assertSays(review(today, cheap), "Recommended: cheap", "idempotent", "Duplicates", "3", "twice", "no", "yes");
        assertSays(review(today, overwriting), "must tolerate lost updates", "Can overwrite updates");
    }

    @Test
    void theFirstPageNamesTheRegionsOfThePrices() {
        assertSays(review(today, cheap), "The largest cost item of each design rests on list prices of us-east-1.");
        assertThat(formats(review(today, cheap))).noneMatch(each -> each.contains(DIFFERENT_REGIONS));
        cheap.priceRegion = "eu-west-1";
        costly.priceRegion = null;
        costly.instances = "2 machines";

        assertSays(
                review(today, cheap, costly),
                "list prices of " + DIFFERENT_REGIONS + ": us-east-1 and eu-west-1.",
                "us-east-1 prices",
                "eu-west-1 prices",
                "stated price",
                "of 'cheap' rests on list prices of eu-west-1.",
                "of 'costly' rests on a price in the file.");
    }

    private static Map<String, Double> phases(double detect, double dns) {
        Map<String, Double> parts = new LinkedHashMap<>();
        parts.put("detect", detect);
        parts.put("dns", dns);
        return parts;
    }

    private static String page(Candidate... designs) {
        return AssessmentReport.html(review(designs), List.of()).replace('\u00a0', ' ');
    }

    /** Returns the numbers in the styles of a picture's marks of one class, in percent of the track. */
    private static List<String> marks(String page, String style) {
        return Pattern.compile("<i class=\"" + style + "\" style=\"([^\"]*)\"")
                .matcher(page)
                .results()
                .map(each -> each.group(1).replaceAll("[a-z:%]", ""))
                .toList();
    }

    @Test
    void aPictureBelowTheTableDividesEachDowntimeIntoItsPhases() {
        today.parts = phases(15, 40);
        today.extremes = new RunExtremes(120.0, 0.0, 2, 2, Extent.of(120, true), null);
        cheap.parts = phases(30, 25);
        cheap.database = 30.0;
        String page = page(today, cheap);
        assertThat(page).containsOnlyOnce("<figure>").containsSubsequence("</table>", "<figure>");
        // The longest downtime, 120 s, takes 88 % of the track.
        assertThat(marks(page, "part p0")).containsExactly("0.0;11.0", "0.0;22.0");
        assertThat(marks(page, "part p1")).containsExactly("11.0;29.3", "22.0;18.3");
        assertThat(marks(page, "part p7")).isEmpty();
        assertThat(marks(page, "whisker")).containsExactly("40.3;47.7");
        assertThat(marks(page, "limit")).containsExactly("44.0", "44.0");
        assertThat(marks(page, "database")).containsExactly("22.0");
        assertThat(plain(page))
                .containsSubsequence(
                        "RTO objective 60 s",
                        "FAIL 2 min detection 15 s DNS update 40 s the longest run; these phases are of a run with 55 s",
                        "PASS 55 s detection 30 s DNS update 25 s database back in 30 s");
        assertThat(formats(review(today, cheap)).subList(1, 3))
                .allSatisfy(each -> assertThat(each).containsSubsequence("Downtime by phase", "15 s detection"));
    }

    @Test
    void anOutageWithoutAnEndHasAnOpenBar() {
        today.region = regionLost(Verdict.MISSED, false, 0);
        String page = page(today, cheap);
        assertThat(marks(page, "open")).containsExactly("0.0;100.0");
        assertThat(plain(page))
                .containsSubsequence(
                        "Downtime by phase. Region lost", "the database has no second region", "cheap not tested");
    }

    @Test
    void aCellShowsTheDatabaseAloneIfThatIsMuchShorter() {
        today.database = 50.0;
        cheap.database = 30.0;
        costly.database = 0.0;
        assertSays(review(today, cheap, costly), "database: 30 s", "database: no downtime");
        assertThat(formats(review(today, cheap))).noneMatch(each -> each.contains("database: 50 s"));
    }

    @Test
    void eachCellLinksToItsEvidence() {
        cheap.parts = phases(5, 50);
        cheap.wait = new DecidingWait("dns", null, "aurora.dns-ttl", "30s");
        today.region = regionLost(Verdict.MISSED, true, 0);
        today.failure = "it's mine";
        String page = page(today, cheap);
        assertThat(Pattern.compile("href=\"#((evidence|cell)-[^\"]*)")
                        .matcher(page)
                        .results())
                .hasSize(6)
                .allSatisfy(each -> assertThat(page).containsOnlyOnce("id=\"" + each.group(1) + "\""));
        assertThat(plain(page))
                .contains("--rto 1m --only 'it'''s mine' --until matrix")
                .containsSubsequence(
                        "cheap, Zone lost: PASS, back in 55 s. Back to the table Target: eu-west-1a lost; met in 2 of 2 runs.",
                        "clients follow stale DNS answers",
                        "Setting of the longest wait: aurora.dns-ttl = 30s.",
                        "Unstated values: DNS TTL (60 s, routing.dns-ttl).",
                        "dsqlsim assess design.yaml --seed 1 --rto 1m --only zone --until matrix ");
    }

    @Test
    void aFailNamesTheUnstatedValueOnWhichItRests() {
        today.assumed = List.of("DNS TTL (60 s): passes a screening at 1 s");
        assertSays(
                review(today, cheap),
                "Recommended: cheap",
                "The FAIL of 'today' in 'Zone lost' rests on the unstated DNS TTL (60 s, routing.dns-ttl).",
                "FAIL 55 s",
                "rests on the unstated");
        assertThat(formats(review(today, cheap))).noneMatch(each -> each.contains(EVERY_DESIGN));
    }

    @Test
    void theHeadlineBeginsWithACauseThatFailsEveryDesign() {
        Candidate other = new Candidate("other", Verdict.MISSED, 500);
        Candidate slow = new Candidate("slow", Verdict.MISSED, 500);
        today.waitsFor("Clients follow stale DNS answers", "dns", "routing.dns-ttl");
        other.waitsFor("The TTL is too long", "dns", "routing.dns-ttl");
        slow.waitsFor("The recovery waits for an operator", "decide", "compare.decision-time");
        assertThat(AssessmentReport.summary(review(today, other)).head().answer())
                .startsWith(EVERY_DESIGN
                        + " misses 'Zone lost': clients follow stale DNS answers. They pass the same failures.");
        today.assumed = List.of("DNS TTL (60 s): passes a screening at 1 s");
        assertSays(
                review(today, other),
                EVERY_DESIGN + " misses 'Zone lost' because of the assumed DNS TTL (60 s).",
                "No design is recommended.",
                "State the real value as routing.dns-ttl");
        assertThat(AssessmentReport.summary(review(today, other, slow)).head().answer())
                .startsWith("No design is recommended.");
    }

    /** Gives a design the loss of some regions, each with the p99 that follows it. The first one is the worst target. */
    private static void loses(Candidate design, Verdict verdict, Object... regionsAndLatencies) {
        design.cases = new ArrayList<>();
        MatrixCell plain = regionLost(verdict, true, 0);
        for (int i = 0; i < regionsAndLatencies.length; i += 2) {
            List<PooledState> states = List.of(
                    new PooledState("app", true, 500, 0.02, 0.0, null, null),
                    new PooledState("app", false, 500, (Double) regionsAndLatencies[i + 1], 0.0, null, null));
            FailureEffect effect =
                    plain.effect().with(0.0, null, plain.effect().detail().withStates(states, List.of()));
            String target = regionsAndLatencies[i] + " lost";
            design.cases.add(new MatrixCell(
                    "region",
                    ARCHITECTURE,
                    "zone",
                    verdict,
                    "",
                    target,
                    List.of(),
                    effect,
                    2,
                    2,
                    null,
                    null,
                    List.of()));
        }
        design.region = design.cases.getFirst();
    }

    @Test
    void eachLostRegionHasItsOwnRowAndTheHeadlineNamesAFasterDesign() {
        Candidate ohio = new Candidate("ohio", Verdict.MET, 50);
        Candidate oregon = new Candidate("oregon", Verdict.MET, 50);
        ohio.witness = "us-east-2";
        oregon.witness = "us-west-2";
        loses(ohio, Verdict.MET, "us-east-1", 0.15, "us-east-2", 0.06);
        loses(oregon, Verdict.MET, "us-east-1", 0.023, "us-west-2", 0.108);

        assertSays(
                review(ohio, oregon),
                "Recommended: ohio. It is listed first, and meets the objectives. 'oregon' also passes, and is faster"
                        + " after its worst loss (p99 108 ms instead of 150 ms).",
                "Region lost: us-east-1",
                "Region lost: the witness",
                "Latency and aborts",
                "Normal operation",
                "Region lost: us-east-1",
                "p99 150 ms",
                "p99 23 ms",
                "Region lost: the witness",
                "p99 60 ms",
                "p99 108 ms",
                "us-west-2");
    }

    @Test
    void theHeadlineNamesACheaperDesignAndHowFailingDesignsDiffer() {
        assertSays(review(costly, cheap), "Recommended: costly.", "'cheap' also passes, and is cheaper ($400 a month");

        Candidate other = new Candidate("other", Verdict.MISSED, 500);
        today.waitsFor("Clients follow stale DNS answers", "dns", "routing.dns-ttl");
        other.waitsFor("The TTL is too long", "dns", "routing.dns-ttl");
        today.region = regionLost(Verdict.MISSED, false, 0);
        other.region = regionLost(Verdict.MET, true, 0);
        assertThat(AssessmentReport.summary(review(today, other)).head().answer())
                .contains(EVERY_DESIGN, "Only 'other' passes 'Region lost'.");
    }

    @Test
    void theHeadlineNamesALostRegionThatOnlyOneFailingDesignPasses() {
        Candidate other = new Candidate("other", Verdict.MISSED, 500);
        today.waitsFor("Clients follow stale DNS answers", "dns", "routing.dns-ttl");
        other.waitsFor("The TTL is too long", "dns", "routing.dns-ttl");
        loses(other, Verdict.MET, "us-east-2", 0.1);
        MatrixCell passed = other.region;
        loses(today, Verdict.MISSED, "us-east-1", 0.2, "us-east-2", 0.2);
        loses(other, Verdict.MISSED, "us-east-1", 0.2);
        other.cases.add(passed);

        assertThat(AssessmentReport.summary(review(today, other)).head().answer())
                .contains(EVERY_DESIGN, "Only 'other' passes 'Region lost: us-east-2'.")
                .doesNotContain("the same failures");
    }

    @Test
    void manyCommitsInDoubtAreACondition() {
        assertThat(formats(review(today, cheap))).noneMatch(each -> each.contains(LEAVES));
        cheap.inDoubt = 40;
        assertSays(review(today, cheap), "Conditions", LEAVES + " 40 commits in doubt in 'Zone lost'.", "Abort rate");
    }

    @Test
    void aSettingThatAnArchitectureLacksGetsADash() {
        today.keys = List.of(
                new StatedKey(null, "aurora.driver", "proxy"),
                new StatedKey(null, "journal.quorum", "3"),
                new StatedKey(null, "topology.shards", "2"));
        assertThat(AssessmentReport.markdown(review(today, cheap), List.of()))
                .contains(
                        "| aurora.driver | proxy | not stated |",
                        "| journal.quorum | 3 | - |",
                        "| topology.shards | 2 | - |");
    }

    @Test
    void aShareOfAllRunsOrNoneHasNoPercentage() {
        assertThat(Stream.of(new int[] {2, 0}, new int[] {5, 0}, new int[] {2, 2}, new int[] {36, 36}))
                .map(each -> new RunShare(each[0], each[1], 0.95, null).text())
                .containsExactly(
                        "not met in either run", "not met in any of 5 runs", "met in both runs", "met in all 36 runs");
    }

    @Test
    void theConditionsPrecedeTheTable() {
        cheap.attempts = 4;
        cheap.assumed = List.of("DNS TTL (60 s): missed in a run with 300 s");
        costly.failure = "region";

        assertSays(
                review(today, cheap, costly),
                IF_RETRIED + " conflicts (4 attempts).",
                "DNS TTL (60 s, routing.dns-ttl)",
                "no verdict in 'Region lost'",
                "not tested");
        today.attempts = 4;
        assertThat(formats(review(today, cheap))).noneMatch(each -> each.contains(IF_RETRIED));
    }

    @Test
    void aPassShowsTheFigureThatPassedAndItsRareMissApart() {
        RareMiss miss = new RareMiss("eu-west-1b lost", "cells/miss.yaml", Extent.of(299, true), 0.0);
        cheap.extremes = new RunExtremes(299.0, 0.0, 56, 1, Extent.of(299, true), miss);
        String whole = "rare miss: 4 min 59 s with eu-west-1b lost, which --out saves as cells/miss.yaml";
        AssessmentResult alone = cheap.result();
        String page = AssessmentReport.html(alone);

        assertSays(review(today, cheap), "misses the objective in a few runs of 'Zone lost'", "PASS 55 s", whole);
        assertThat(List.of(plain(page), plain(AssessmentReport.markdown(alone))))
                .allSatisfy(each -> assertThat(each).contains("PASS 55 s", whole));
        assertThat(plain(AssessmentReport.matrix(alone, false))).contains("PASS 55 s", whole);
        assertThat(AssessmentReport.junit(alone)).contains("PASS: back in 55 s", whole);
        double barEnd = number(page, "<rect class=\"bar good\"[^>]* x=\"([\\d.]+)\"")
                + number(page, "<rect class=\"bar good\"[^>]* width=\"([\\d.]+)\"");
        assertThat(barEnd).isLessThanOrEqualTo(number(page, "<path class=\"objective\"[^>]* d=\"M(\\d+)"));
    }

    @Test
    void aRowNamesTheRareMissAndTheOpenOutageOfOtherTargets() {
        Candidate rare = new Candidate("rare", Verdict.MET, 50);
        rare.target = "eu-west-1b lost";
        rare.extremes = new RunExtremes(299.0, 0.0, 56, 1, Extent.of(299, true), null);
        Candidate open = new Candidate("open", Verdict.MISSED, 50);
        open.target = "eu-west-1c lost";
        open.extremes = new RunExtremes(40.0, 0.0, 2, 2, Extent.of(40, false), null);
        today.cases = Stream.of(today, rare, open)
                .map(each -> each.result().cells().getFirst())
                .toList();

        assertSays(
                review(today, cheap),
                "eu-west-1b lost: 55 s, no loss, rare miss: 4 min 59 s",
                "eu-west-1c lost: at least 40 s");
    }

    private static double number(String page, String pattern) {
        return Double.parseDouble(page.replaceFirst("(?s).*?" + pattern + ".*", "$1"));
    }

    @Test
    void anAnnualDowntimeHasItsFailureRates() {
        assertThat(AssessmentReport.markdown(cheap.result())).doesNotContainIgnoringCase(ANNUAL_DOWNTIME);
        assertThat(formats(review(today, cheap)))
                .allSatisfy(each -> assertThat(each).doesNotContainIgnoringCase(ANNUAL_DOWNTIME));
        cheap.rates = List.of(new FailureSource("zone-outage eu-west-1a", 0.5, "2h", 7_200, true));
        String rates = "zone-outage eu-west-1a 0.5 a year, for 2 h. They are assumed";

        assertSays(review(today, cheap), ANNUAL_DOWNTIME, "12 min", rates);
        assertThat(List.of(
                        AssessmentReport.html(cheap.result()),
                        TerminalReport.render(AssessmentReport.summary(cheap.result()), false, 100)))
                .allSatisfy(each -> assertThat(plain(each)).containsSubsequence(ANNUAL_DOWNTIME + ": 12 min", rates));
    }

    @Test
    void namesStayTextAndManyDesignsFitTheTerminal() {
        String name = "<script>|*\u001b[31m";
        ReviewResult review = review(
                today,
                new Candidate(name, Verdict.MET, 1),
                cheap,
                costly,
                new Candidate("a-fifth-design", Verdict.MISSED, 2));

        assertThat(AssessmentReport.html(review, List.of())).doesNotContain("<script>");
        assertThat(AssessmentReport.markdown(review, List.of())).doesNotContain("<script>", ">|", "\u001b");
        assertThat(AssessmentReport.junit(review)).doesNotContain("<script>", "\u001b");
        assertThat(TerminalReport.render(AssessmentReport.summary(review), false, 100)
                        .lines())
                .allMatch(each -> each.length() <= 100 && !each.contains("\u001b"));
    }
}
