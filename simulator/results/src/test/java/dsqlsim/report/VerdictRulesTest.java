package dsqlsim.report;

import static dsqlsim.report.Verdict.MET;
import static dsqlsim.report.Verdict.MISSED;
import static dsqlsim.report.Verdict.UNKNOWN;
import static org.assertj.core.api.Assertions.assertThat;

import dsqlsim.report.FaultDetail.FailingLoad;
import dsqlsim.report.FaultEvidence.EvidenceGap;
import dsqlsim.report.FaultResult.ObjectiveResult;
import dsqlsim.report.FaultResult.RecoveryPoint;
import dsqlsim.report.OpenQuestions.PendingChange;
import dsqlsim.txn.Deadline.DeadlineKind;
import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The verdict of a fault follows from its facts alone. Each fault here has an RTO objective of 30 s and an RPO objective of 1 s. */
class VerdictRulesTest {
    private static final RunDoubt DOUBT = new RunDoubt("random-timers", "any reason", "any step", false, null);

    /** A fact, and the verdicts on the RTO and the RPO of a run that stands alone and would otherwise pass. */
    private enum Fact {
        NONE(MET, MET, fault -> fault),
        NO_EFFECT(UNKNOWN, UNKNOWN, fault -> fault.withoutEffect("no such node")),
        NOT_COMPLETED(UNKNOWN, UNKNOWN, fault -> fault.withDetail(each -> each.notCompleted("any words"))),
        FAILING_LOAD(
                UNKNOWN,
                MET,
                fault -> fault.withDetail(
                        each -> each.failingLoad(new FailingLoad(0.5, 0.9, null, null, false, null, null)))),
        EXPOSURE(
                MET,
                MISSED,
                fault -> fault.withDetail(
                        each -> each.exposure(new RpoExposure(2.0, RpoExposure.WRITE_CONFLICTS, null)))),
        GROWING_LOSS(MET, UNKNOWN, fault -> withLoss(fault, Extent.of(0.5, false))),
        LOSS_UNTIL_REPAIR(
                MET, MISSED, fault -> withLoss(fault, Extent.of(0, false).untilRepair())),
        PENDING_CHANGE(UNKNOWN, MET, fault -> awaiting(fault, DeadlineKind.DNS)),
        PENDING_OPERATION(UNKNOWN, UNKNOWN, fault -> awaiting(fault, DeadlineKind.OPERATION)),
        PENDING_ALARM_ACTION(UNKNOWN, UNKNOWN, fault -> awaiting(fault, DeadlineKind.ALARM_ACTION)),
        ENDLESS_OUTAGE(MISSED, MET, FaultResult::withEndlessOutage),
        RTO_DOUBT(
                UNKNOWN,
                MET,
                fault -> doubted(fault, DOUBT, fault.findings().evidence().rpoDoubt())),
        RPO_DOUBT(
                MET,
                UNKNOWN,
                fault -> doubted(fault, fault.findings().evidence().rtoDoubt(), DOUBT)),
        SHORT_WATCH(UNKNOWN, UNKNOWN, fault -> fault.withGap(EvidenceGap.SHORT_WATCH)),
        TRUNCATED_BACKLOG(UNKNOWN, UNKNOWN, fault -> fault.withGap(EvidenceGap.TRUNCATED_BACKLOG));

        private final Verdict rto;
        private final Verdict rpo;

        @SuppressWarnings("ImmutableEnumChecker") // The functions have no state.
        private final UnaryOperator<FaultResult> add;

        Fact(Verdict rto, Verdict rpo, UnaryOperator<FaultResult> add) {
            this.rto = rto;
            this.rpo = rpo;
            this.add = add;
        }
    }

    @ParameterizedTest
    @EnumSource(Fact.class)
    void twoFactsGiveTheWorseVerdictInEitherOrder(Fact first) {
        for (Fact second : Fact.values()) {
            ObjectiveResult once = alone(second.add.apply(first.add.apply(passing())));
            FaultResult between = VerdictRules.faults(List.of(second.add.apply(passing())), RunRole.ALONE)
                    .get(0);

            assertThat(once.rtoVerdict())
                    .as("RTO with %s", second)
                    .isEqualTo(VerdictRules.worst(first.rto, second.rto));
            assertThat(once.rpoVerdict())
                    .as("RPO with %s", second)
                    .isEqualTo(VerdictRules.worst(first.rpo, second.rpo));
            assertThat(once.verdict()).isEqualTo(VerdictRules.worst(once.rtoVerdict(), once.rpoVerdict()));
            assertThat(alone(first.add.apply(between))).isEqualTo(once);
        }
    }

    @ParameterizedTest
    @EnumSource(Fact.class)
    void aMissStaysAMiss(Fact fact) {
        ObjectiveResult judged = alone(fact.add.apply(measured(31, 2)));

        assertThat(List.of(judged.rtoVerdict(), judged.rpoVerdict())).containsOnly(MISSED);
    }

    @Test
    void aFaultIsUnknownUntilItIsJudged() {
        assertThat(VerdictRules.objectives(List.of(passing()), List.of())).isEqualTo(UNKNOWN);
    }

    @Test
    void anEstimateWithholdsAPassAndAMiss() {
        for (FaultResult fault : List.of(passing(), measured(31, 2))) {
            ObjectiveResult sampled = alone(fault);
            ObjectiveResult rto = alone(fault.withGap(EvidenceGap.ESTIMATED_RTO));
            ObjectiveResult rpo = alone(fault.withGap(EvidenceGap.ESTIMATED_RPO));

            assertThat(List.of(rto.rtoVerdict(), rto.rpoVerdict())).containsExactly(UNKNOWN, sampled.rpoVerdict());
            assertThat(List.of(rpo.rtoVerdict(), rpo.rpoVerdict())).containsExactly(sampled.rtoVerdict(), UNKNOWN);
        }
    }

    @Test
    void aFaultWithoutEffectNeedsNoVerdictIfAnotherTestsItsObjective() {
        List<FaultResult> faults = List.of(Fact.NO_EFFECT.add.apply(passing()), passing());
        List<FaultResult> judged = VerdictRules.faults(faults, RunRole.ALONE);

        assertThat(judged.get(0).objective()).isNull();
        assertThat(VerdictRules.objectives(judged, List.of())).isEqualTo(MET);
        assertThat(VerdictRules.faults(judged, RunRole.ALONE)).isEqualTo(judged);
    }

    @Test
    void aFailureOfAStudyMaySpareAnArchitecture() {
        FaultResult spared = Fact.NO_EFFECT.add.apply(passing());

        assertThat(judged(spared, RunRole.TRY_OF_STUDY).verdict()).isEqualTo(MET);
        assertThat(judged(spared, RunRole.LAST_OF_STUDY).verdict()).isEqualTo(MET);
    }

    @Test
    void theLastRunOfAStudyWeighsAPendingActionLikeARunAlone() {
        FaultResult pending = Fact.PENDING_OPERATION.add.apply(passing());

        assertThat(judged(pending, RunRole.TRY_OF_STUDY).verdict()).isEqualTo(MET);
        assertThat(judged(pending, RunRole.LAST_OF_STUDY)).isEqualTo(alone(pending));
    }

    @Test
    void aDoubtOutlastsAnotherReasonThatALaterJudgementDrops() {
        FaultResult both = Fact.RTO_DOUBT.add.apply(Fact.PENDING_CHANGE.add.apply(passing()));
        List<FaultResult> first = VerdictRules.faults(List.of(both), RunRole.ALONE);
        FaultResult second = VerdictRules.faults(first, RunRole.TRY_OF_STUDY).get(0);

        assertThat(first.get(0).findings().doubt()).isEmpty();
        assertThat(second.findings().doubt()).isPresent();
        assertThat(second.objective().rtoVerdict()).isEqualTo(UNKNOWN);
    }

    private static FaultResult doubted(FaultResult fault, RunDoubt rto, RunDoubt rpo) {
        return fault.withDetail(
                each -> each.evidence(fault.findings().evidence().withDoubts(rto, rpo)));
    }

    private static ObjectiveResult alone(FaultResult fault) {
        return judged(fault, RunRole.ALONE);
    }

    private static ObjectiveResult judged(FaultResult fault, RunRole role) {
        return VerdictRules.faults(List.of(fault), role).get(0).objective();
    }

    private static FaultResult passing() {
        return measured(5, 0);
    }

    private static FaultResult measured(double rtoSeconds, double rpoSeconds) {
        FaultEvidence evidence = FaultEvidence.of(MeasuredRange.exactly(rtoSeconds), MeasuredRange.exactly(rpoSeconds));
        return FaultResult.builder()
                .id("outage")
                .kind("region-outage")
                .disruption("region")
                .rpo(new RecoveryPoint(0, 0, rpoSeconds, false, List.of(), 0, 0, rpoSeconds, 0))
                .objective(ObjectiveResult.stated(30.0, 1.0, 1.0, 0.9))
                .build()
                .withDetail(each -> each.evidence(evidence));
    }

    /** A fault has one data loss, so the worse of two remains. */
    private static FaultResult withLoss(FaultResult fault, Extent loss) {
        Extent earlier = fault.findings().dataLoss();
        return fault.withExtents(null, earlier == null ? loss : earlier.max(loss));
    }

    private static FaultResult awaiting(FaultResult fault, DeadlineKind kind) {
        List<PendingChange> changes =
                new ArrayList<>(fault.findings().questions().pending());
        changes.add(new PendingChange(kind.id(), "any words", null, 100.0, 200L));
        return fault.withDetail(each -> each.open(OpenQuestions.NONE.awaiting(changes)));
    }
}
