dsqlsim: 1
name: g3-health-checks
question: How long do DNS health checks take to detect a failed endpoint, and how long do clients with cached answers take?
# Three probes of one checker, 10 s apart, take U(20, 30) s. The remainder of a 60 s TTL is added: mean 55 s, range 20 to 90 s.
duration: 101s
repeat: 20000
preset: ideal
topology: {architecture: active-active-lww, regions: {us-east-1: {zones: 1}, us-east-2: {zones: 1}}}
settings:
  route53.checkers: 1
  route53.interval: 10s
  route53.probe: connect
  route53.connect-timeout: 1ms
  routing.dns-ttl: 60s
workload:
  - name: clients
    region: us-east-1
    clients: {count: 1, think: 100ms}
    transactions: {reads: 1}
    retry: none
    routing: {failover: [us-east-2], by: dns}
faults:
  - {id: gone, at: 10s, crash: {role: health-page, region: us-east-1}}
