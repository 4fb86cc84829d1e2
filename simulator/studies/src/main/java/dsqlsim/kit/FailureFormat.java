package dsqlsim.kit;

import net.jqwik.api.SampleReportingFormat;

/** Lets jqwik report a generated failure by its label, instead of its whole scenario. jqwik loads this class as a service. */
public final class FailureFormat implements SampleReportingFormat {
    @Override
    public boolean appliesTo(Object value) {
        return value instanceof Dsqlsim scenario && scenario.label().isPresent();
    }

    @Override
    public Object report(Object value) {
        return ((Dsqlsim) value).label().orElseThrow();
    }
}
