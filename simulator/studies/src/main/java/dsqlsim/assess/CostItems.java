package dsqlsim.assess;

import dsqlsim.assess.matrix.CellMeasurement.NormalOperation;
import dsqlsim.report.CostEstimate.Item;
import dsqlsim.text.Figures;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Describes the items of a monthly cost, so that a reader can check it. */
final class CostItems {
    private CostItems() {}

    /** Returns a sentence with every item of at least one dollar, and the sum of the others; empty without such an item. */
    static Optional<String> sentence(String subject, NormalOperation normal) {
        long totalCents = Math.round(
                100 * normal.bill().stream().mapToDouble(Item::amount).sum());
        long restCents = totalCents;
        List<String> items = new ArrayList<>();
        for (Item each : normal.bill()) {
            if (each.amount() >= 1) {
                long cents = Math.round(100 * each.amount());
                String source = each.priceRegion() == null ? "stated price" : "price of " + each.priceRegion();
                items.add(dollars(cents) + " for " + each.name() + " (" + each.from() + "; " + source + ")");
                restCents -= cents;
            }
        }
        // Rounding alone can leave half a cent for each item.
        String rest = 2 * restCents > items.size() ? "; " + dollars(restCents) + " for smaller items" : "";
        return items.isEmpty()
                ? Optional.empty()
                : Optional.of("The monthly cost of " + subject + " has these items: " + String.join("; ", items) + rest
                        + ".");
    }

    /** Keeps the cents of any amount, so that the items add up to the cost. */
    private static String dollars(long cents) {
        return "$" + Figures.count(cents / 100) + (cents % 100 < 10 ? ".0" : ".") + cents % 100;
    }
}
