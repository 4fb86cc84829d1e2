# The default times that each standard failure waits for. `check` lists those that can exceed an objective on their own.
# Each line has some settings, the failures that wait for each of them, and the terms that this needs beyond those of conditions.yaml.
# A time can be a product, or a size divided by a bandwidth.

# The waits that add to the downtime.
downtime:
  lines: |
    application.health-check | zone |
    application.health-check application.accelerator-delay | region | accelerator
    application.keep-alive | endpoint | architecture=dsql-multi-region|active-active-lww !endpoints
    routing.dns-ttl route53.interval*route53.failure-threshold | region |
    network.connection-timeout | zone region | unlimited-waits aurora.driver=dns
    monitoring.reaction | region | operated-switch, monitors orders
    adjudicator.lease | instance zone |
    membership.detect | region | architecture=dsql-multi-region
    aurora.failover-detect | instance zone | !aurora.readers=0
    aurora.promotion-time | instance zone | !aurora.readers=0 !rds-instance
    aurora.dns-update | instance zone | !aurora.readers=0 !rds-instance aurora.driver=dns
    aurora.dns-ttl aurora.driver-detect | instance zone | !aurora.readers=0
    rds.promotion-time rds.dns-update | instance zone | !aurora.readers=0
    aurora.recreation-time | instance | aurora.readers=0
    aurora.instance-creation | zone | aurora.readers=0 aurora.recreation-zone=same
    aurora.instance-creation | region | architecture=aurora-global aurora-global.headless=on, !backup.copy-to=none !rds architecture=aurora-multi-az
    aurora.instance-creation | mistake | !rds
    aurora.major-upgrade-time | maintenance |
    aurora-global.failover-time aurora-global.dns-update aurora-global.repoint | region |
    operator.decision-time | region | !orders !compare.decision-time architecture=aurora-global, !orders !compare.decision-time !backup.copy-to=none architecture=aurora-multi-az|dsql-single-region
    backup.repoint | mistake |
    backup.repoint | region | !backup.copy-to=none architecture=aurora-multi-az|dsql-single-region
    backup.restore-time | mistake | !architecture=dsql.*
    backup.restore-time | region | !backup.copy-to=none architecture=aurora-multi-az
    backup.dsql-restore-time | mistake | !backup.restore-time
    backup.dsql-restore-time | region | !backup.restore-time !backup.copy-to=none architecture=dsql-single-region
    self-managed.failover-after self-managed.proxy-interval | zone |
    self-managed.detect self-managed.decide | instance zone | !agents !orders !compare.decision-time !operator.decision-time
    self-managed.promote-time self-managed.repoint | instance zone | !agents
    self-managed.provision | zone | agents self-managed.standby=sync self-managed.sync-strict=on self-managed.standbys=1
    self-managed.provision self-managed.validate | instance zone | self-managed.standby=none
    self-managed.detect self-managed.decide | region | further-regions !orders !compare.decision-time !operator.decision-time
    self-managed.provision self-managed.validate self-managed.repoint | region | further-regions
    self-managed.data-size/self-managed.restore-bandwidth | instance zone | architecture=self-managed !backup.assumed-size self-managed.standby=none
    self-managed.data-size/self-managed.restore-bandwidth | zone | architecture=self-managed !backup.assumed-size agents self-managed.standby=sync self-managed.sync-strict=on self-managed.standbys=1
    self-managed.data-size/self-managed.restore-bandwidth | region | architecture=self-managed !backup.assumed-size further-regions
    self-managed.provision self-managed.validate self-managed.repoint | mistake |

# The waits that add to the span of the lost commits.
data-loss:
  lines: |
    backup.every | mistake | architecture=dsql.*|active-active-lww backup.point-in-time=off
    backup.every | region | !backup.copy-to=none !replicated-log architecture=aurora-multi-az|dsql-single-region
    self-managed.backup-every | instance zone | self-managed.log-every=never self-managed.standby=none
    self-managed.backup-every | region | self-managed.log-every=never further-regions
    self-managed.backup-every | mistake | self-managed.log-every=never
