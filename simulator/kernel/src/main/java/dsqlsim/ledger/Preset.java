package dsqlsim.ledger;

import java.util.Locale;

/** The columns of the ledger that a scenario may start from. */
public enum Preset {
    /** Calibrated to what is published about the service. */
    AWS,
    /** A laboratory: nothing takes time and nothing is limited unless the scenario says so. */
    IDEAL;

    /** The name in scenarios. */
    public String label() {
        return name().toLowerCase(Locale.ROOT);
    }
}
