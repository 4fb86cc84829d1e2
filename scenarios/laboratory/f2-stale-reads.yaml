dsqlsim: 1
name: f2-stale-reads
question: What share of replica reads is stale, and by how many versions, with a replication lag of 0.5 s?
# Each key is updated twice per second, so 1 - 1/e = 0.632 of the reads are stale, and reads miss one version on average.
# With an independent exponential lag of the same mean for each read, half of the reads are stale.
stop: {attempts: 500000}
warmup: 5s
preset: ideal
topology: {architecture: aurora-global, regions: [us-east-1, us-east-2]}
settings:
  aurora-global.lag: 500ms
workload:
  - name: writers
    region: us-east-1
    arrivals: 200/s
    transactions: {writes: 1, blind: true}
    keys: &rows {space: 100, distribution: uniform}
    retry: none
  - name: readers
    region: us-east-2
    arrivals: 50/s
    transactions: {reads: 1}
    routing: {reads: reader}
    keys: *rows
    retry: none
expect:
  - stale-read-rate >= 0.62562
  - stale-read-rate <= 0.63862
