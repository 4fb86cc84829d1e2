package dsqlsim.assess.remedy;

import dsqlsim.assess.matrix.Symptom;
import dsqlsim.assess.matrix.TimerMargins;
import dsqlsim.assess.remedy.SystemChange.ChangeEffort;
import dsqlsim.ledger.DnsCache;
import dsqlsim.ledger.Ledger;
import dsqlsim.ledger.Settings;
import java.util.List;

/** Resets a setting that users control, if the system has it with a slower value than the usual one. */
record UsualSetting(String id, String usual, boolean regional, String text) implements Remedy {
    static final List<UsualSetting> ALL = List.of(
            new UsualSetting(
                    "aurora-global.endpoint",
                    "global",
                    true,
                    "Link the regions' networks, and write through the global writer endpoint"),
            new UsualSetting("aurora.dns-ttl", "5s", false, "Shorten the clients' DNS cache"),
            new UsualSetting("routing.dns-ttl", "60s", true, "Lower the TTL of the DNS record"),
            new UsualSetting("route53.failure-threshold", "3", true, "Fail over after fewer failed health checks"),
            new UsualSetting("self-managed.failover-after", "30s", false, "Shorten the primary's lease"),
            new UsualSetting("self-managed.proxy-interval", "3s", false, "Let the proxy check the servers more often"));

    @Override
    public List<SystemChange> propose(Symptom symptom) {
        return !symptom.losesData()
                        && !symptom.followsMistake()
                        && (!regional || symptom.isRegional())
                        && RealSetting.of(List.of(id), symptom.system(), symptom.system())
                                .isPresent()
                        && isSlower(symptom.system().settings())
                ? List.of(SystemChange.ofSetting(text, ChangeEffort.CONFIGURATION, id, usual))
                : List.of();
    }

    private boolean isSlower(Settings settings) {
        // A client library can raise the default of the DNS cache.
        return (settings.overridden(id) || id.equals(DnsCache.SETTING))
                && switch (Ledger.find(id).orElseThrow().kind()) {
                    case CHOICE -> !settings.text(id).equals(usual);
                    case NUMBER -> settings.number(id) > Double.parseDouble(usual);
                    default -> TimerMargins.seconds(settings, id) > TimerMargins.seconds(settings.with(id, usual), id);
                };
    }
}
