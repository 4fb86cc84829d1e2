package dsqlsim.assess.advice;

import static org.assertj.core.api.Assertions.assertThat;

import dsqlsim.architecture.Architecture.Family;
import dsqlsim.assess.advice.OptionSearch.OptionPrice;
import dsqlsim.report.CostRange;
import java.util.List;
import org.junit.jupiter.api.Test;

/** An unstated size ranks no database among the options of an assessment. */
class OptionPriceTest {
    private static final OptionPrice AURORA = new OptionPrice(Family.AURORA, new CostRange(100, 3_000));

    @Test
    void aCostInsideTheRangeOfAnotherDatabaseIsNotTheLowest() {
        assertThat(OptionSearch.isRankedByCost(List.of(AURORA, dsql(400)))).isFalse();
        assertThat(dsql(400).undercuts(AURORA)).isFalse();
        assertThat(AURORA.undercuts(dsql(400))).isFalse();
    }

    @Test
    void aCostOutsideThatRangeRanks() {
        assertThat(OptionSearch.isRankedByCost(List.of(AURORA, dsql(50)))).isTrue();
        assertThat(dsql(50).undercuts(AURORA)).isTrue();
        assertThat(AURORA.undercuts(dsql(5_000))).isTrue();
    }

    @Test
    void optionsOnOneDatabaseShareTheirSize() {
        OptionPrice larger = new OptionPrice(Family.AURORA, new CostRange(150, 4_500));

        assertThat(OptionSearch.isRankedByCost(List.of(larger, AURORA))).isTrue();
        assertThat(AURORA.undercuts(larger)).isTrue();
    }

    private static OptionPrice dsql(double dollars) {
        return new OptionPrice(Family.DSQL, new CostRange(dollars, dollars));
    }
}
