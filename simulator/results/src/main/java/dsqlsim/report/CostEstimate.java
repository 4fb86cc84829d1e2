package dsqlsim.report;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import java.util.List;
import java.util.Optional;

/**
 * The cost of one month at list prices.
 *
 * @param currency the currency of all amounts
 * @param month seconds that count as a month
 * @param basis the phase whose rates are taken for the month's: {@code before} any fault, or {@code whole}
 * @param total the sum of all items, at the simulated size
 * @param items the lines of the bill
 * @param backupPlan false if the scenario states no backup plan, so that none is billed; null in results before 0.6.0
 * @param leastTotal the total with the cheapest instances that carry the load; left out unless the scenario states no size, and that total
 *     is lower
 * @param leastSize the number and size of those instances; left out with their total
 */
public record CostEstimate(
        @JsonProperty(required = true) String currency,
        @JsonProperty(required = true) double month,
        @JsonProperty(required = true) String basis,
        @JsonProperty(required = true) double total,
        @JsonProperty(required = true) List<Item> items,

        @JsonProperty("backup-plan") @JsonInclude(JsonInclude.Include.NON_NULL)
        Boolean backupPlan,

        @JsonProperty("least-total") @JsonInclude(JsonInclude.Include.NON_NULL)
        Double leastTotal,

        @JsonProperty("least-size") @JsonInclude(JsonInclude.Include.NON_NULL)
        String leastSize) {
    /** The end of {@link Item#from} if the item's price is not published. */
    public static final String ASSUMED = ", at an assumed price";

    public CostEstimate {
        items = Frozen.list(items);
    }

    /** Returns the part of the total whose prices are assumed. Only backups have such prices. */
    public double assumedAmount() {
        double sum = 0;
        for (Item each : items) {
            if (each.assumed()) {
                sum += each.amount();
            }
        }
        return sum;
    }

    /** Returns the region whose list price applies to the largest item; empty if the scenario sets that price. */
    public static Optional<String> priceRegion(List<Item> bill) {
        return bill.stream()
                .reduce((largest, next) -> next.amount() > largest.amount() ? next : largest)
                .map(Item::priceRegion);
    }

    /** Names the prices, such as {@code us-east-1 list prices}. The region of the largest item stands for all. */
    public String priceBasis() {
        return priceRegion(items).map(each -> each + " ").orElse("") + "list prices"
                + (assumedAmount() > 0.05 * total ? " and an assumed price for backups" : "")
                + (Boolean.FALSE.equals(backupPlan) ? ", no backup plan" : "");
    }

    /**
     * A line of the bill.
     *
     * @param name the name of the item, such as {@code write DPU}
     * @param quantity the number of units in a month
     * @param unit the unit of the quantity
     * @param price the price of one unit
     * @param setting the model parameter that holds the price
     * @param amount the monthly cost of the item
     * @param from where the quantity comes from, in a few words
     * @param priceRegion the region whose list price applies; null if the scenario sets the price, and in results of 0.1.0
     * @param assumed true if the price is not published
     * @param assumedProcessors the vCPUs of each instance, if the amount depends on them and the scenario states none; otherwise left out
     */
    public record Item(
            @JsonProperty(required = true) String name,
            @JsonProperty(required = true) double quantity,
            @JsonProperty(required = true) String unit,
            @JsonProperty(required = true) double price,
            @JsonProperty(required = true) String setting,
            @JsonProperty(required = true) double amount,
            @JsonProperty(required = true) String from,
            String priceRegion,
            @JsonInclude(JsonInclude.Include.NON_DEFAULT) boolean assumed,

            @JsonProperty("assumed-vcpus") @JsonInclude(JsonInclude.Include.NON_NULL)
            Integer assumedProcessors) {}
}
