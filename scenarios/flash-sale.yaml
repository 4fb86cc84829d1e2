# yaml-language-server: $schema=../simulator/src/main/resources/dsqlsim/scenario.schema.json
dsqlsim: 1
name: flash-sale
question: How long does a cluster that is sized for a normal day take to catch up with ten times the load?
duration: 24s

topology:
  architecture: dsql-single-region
  regions: [us-east-1]
  shards: auto                    # the default, like partitions
  partitions: auto

# The load and the servers are scaled down 32 times, so that the run is cheap. The slower servers add about 1.5 ms to an order.
# The scenario stands for 2,400 and then 24,000 orders a second.
# For the full size, remove the first three settings, and multiply the arrivals and the pool by 32.
settings:
  storage.capacity: 1             # default: 16
  storage.read-time: 0.8ms        # default: 0.4ms
  adjudicator.check-time: 1056us  # default: 33us
  measure.served-within: 1s       # an order that takes a second longer than usual counts as downtime

workload:
  - name: orders
    arrivals: 75/s
    transactions: {reads: 4, writes: 1}
    connections: {pool: 24}

faults:
  - {id: sale, at: 2s, load: {factor: x10}}

# AWS has not published how fast DSQL reacts. The catch-up time follows from the assumed scaling.* parameters.
expect:
  - shards >= 2
  - partitions >= 2
  - catch-up > 3s
  - catch-up < 30s
  - violations == 0
