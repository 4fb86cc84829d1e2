package dsqlsim.assess;

import static org.assertj.core.api.Assertions.assertThat;

import dsqlsim.assess.advice.Assessments;
import dsqlsim.assess.matrix.RowTrial;
import dsqlsim.assess.matrix.SystemFile;
import dsqlsim.report.Verdict;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class RandomFaultRowTest {
    @Test
    @Tag("slow")
    void aSeedWithoutAnOccurrenceDoesNotDecideTheRow() {
        for (int seed = 1; seed <= 8; seed++) {
            SystemFile system = Assessments.system("""
                    dsqlsim: 1
                    duration: 90s
                    topology: {architecture: self-managed, regions: [us-east-1]}
                    workload: [{arrivals: 4/s, transactions: {writes: 1}, timeout: 2s}]
                    faults: [{id: chaos, at: 20s, for: 30s, disruption: zone, random: {kinds: [region-outage], mtbf: 30s, mttr: 6s, budget: any}}]
                    objectives: {zone: {rto: 2s}}
                    """, "seed=" + seed);
            RowTrial row = RowTrial.of(Assessments.trials(), system, Assessments.row(system, "chaos"));
            assertThat(row.worst().measured().verdict()).as("seed %d", seed).isEqualTo(Verdict.MISSED);
        }
    }
}
