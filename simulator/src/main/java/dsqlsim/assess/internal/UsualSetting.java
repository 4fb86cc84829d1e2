package dsqlsim.assess.internal;

import dsqlsim.architecture.Architecture.Family;
import dsqlsim.assess.internal.SystemChange.ChangeEffort;
import dsqlsim.ledger.Ledger;
import dsqlsim.ledger.Settings;
import java.util.List;
import java.util.function.Predicate;

/**
 * Resets a setting that users control, if the file gives it a slower value than the usual one.
 *
 * @param cause the title of a finding that the file's value explains
 */
record UsualSetting(String id, String usual, Predicate<Symptom> applies, String text, String cause) implements Remedy {
    static final List<UsualSetting> ALL = List.of(
            new UsualSetting(
                    "aurora-global.endpoint",
                    "global",
                    each -> each.isRegional() && isAurora(each),
                    "Write through the global writer endpoint",
                    "Clients keep writing to the old region's endpoint"),
            new UsualSetting(
                    "aurora.dns-ttl",
                    "5s",
                    UsualSetting::isAurora,
                    "Shorten the clients' DNS cache",
                    "Clients cache the address of the old writer for too long"),
            new UsualSetting(
                    "routing.dns-ttl",
                    "60s",
                    Symptom::isRegional,
                    "Lower the TTL of the DNS record",
                    "A long DNS TTL keeps traffic in the failed region"),
            new UsualSetting(
                    "route53.failure-threshold",
                    "3",
                    Symptom::isRegional,
                    "Fail over after fewer failed health checks",
                    "The health check takes too long to fail"),
            new UsualSetting(
                    "self-managed.failover-after",
                    "30s",
                    UsualSetting::isSelfManaged,
                    "Shorten the primary's lease",
                    "The failover waits for the primary's long lease"),
            new UsualSetting(
                    "self-managed.proxy-interval",
                    "3s",
                    UsualSetting::isSelfManaged,
                    "Let the proxy check the servers more often",
                    "The proxy finds the new primary too late"));

    private static boolean isAurora(Symptom symptom) {
        return symptom.system().is(Family.AURORA);
    }

    private static boolean isSelfManaged(Symptom symptom) {
        return symptom.system().is(Family.SELF_MANAGED);
    }

    @Override
    public List<SystemChange> propose(Symptom symptom) {
        return !symptom.losesData()
                        && !symptom.followsMistake()
                        && applies.test(symptom)
                        && isSlower(symptom.system().settings())
                ? List.of(SystemChange.ofSetting(text, ChangeEffort.CONFIGURATION, id, usual))
                : List.of();
    }

    private boolean isSlower(Settings settings) {
        return settings.overridden(id)
                && switch (Ledger.find(id).orElseThrow().kind()) {
                    case CHOICE -> !settings.text(id).equals(usual);
                    case NUMBER -> settings.number(id) > Double.parseDouble(usual);
                    default -> TimerMargins.seconds(settings, id) > TimerMargins.seconds(settings.with(id, usual), id);
                };
    }
}
