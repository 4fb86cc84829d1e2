# yaml-language-server: $schema=../simulator/src/main/resources/dsqlsim/scenario.schema.json
dsqlsim: 1
name: dr-recipe-as-written
question: Does the monitoring in a published DSQL disaster recovery recipe detect a region outage and trigger a failover?
duration: 30m

topology:
  architecture: dsql-multi-region
  regions: [us-east-1, us-east-2]
  witness: us-west-2

workload:
  - name: virginia
    region: us-east-1
    arrivals: 2/s
    transactions: {reads: 1, writes: 1}
    timeout: 2s
    retry: {attempts: 4, base: 200ms, cap: 2s, jitter: full}
    connections: {pool: 20}
    routing: {home: us-east-1, failover: [us-east-2], by: dns}

monitoring:
  - name: cluster-health
    region: us-east-1                  # the monitor fails with the region that it watches
    probe: control-plane               # GetCluster does not test SQL
    every: 2m
    dimensions: [ClusterIdentifier, Region]
    alarm:
      period: 5m
      breaching: 2 of 2
      missing: breaching
      dimensions: []                   # the metric has two dimensions, so the alarm sees no data and fires at its first evaluation
                                       # the alarm only notifies; nothing reroutes traffic

settings:
  route53.checkers: 0                  # the recipe has no health checks
  adjudicator.promise-interval: 10ms   # a longer interval makes the simulation faster

faults:
  - id: virginia-dark
    at: 10m
    for: 12m
    region-outage: us-east-1

expect:
  - events(alarm-without-data) == 1
  - events(alarm-raised) == 1                        # a false alarm in the first minute that never clears
  - events(alarm-raised) == 0 during virginia-dark
  - events(operator-decided) == 0
  - events(rerouted) == 0
  - rto(us-east-1, write) > 12m                      # clients wait for the region to recover, although the other region is available
  - rpo == 0s
  - violations == 0
