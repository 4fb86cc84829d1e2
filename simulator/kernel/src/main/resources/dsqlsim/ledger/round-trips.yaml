# Published round-trip times between regions, one entry per pair: the median, then the 99th percentile if it is known.
# <paper> refers to a source in ledger.yaml.

paper:
  source: <paper>, section 2.5
  measured: 2022
  us-east-1 - us-east-2: 11.5ms, 14.4ms
  us-east-1 - us-west-2: 62.4ms, 63.3ms

cloudping:
  source: cloudping.co, as printed in the libp2p simulator (integers; mean of both directions)
  measured: about 2022
  us-east-2 - us-west-2: 51.5ms
  us-east-1 - us-west-1: 62ms
  eu-west-1 - eu-west-2: 13ms
  eu-west-1 - eu-west-3: 18ms
  eu-west-2 - eu-west-3: 9.5ms
  eu-west-1 - eu-central-1: 26.5ms
  eu-west-2 - eu-central-1: 17ms
  eu-west-3 - eu-central-1: 12ms
  ap-northeast-1 - ap-northeast-2: 33.5ms
  ap-northeast-1 - ap-northeast-3: 10ms
  ap-northeast-2 - ap-northeast-3: 24ms
  us-east-1 - eu-west-1: 69.5ms
  us-east-2 - eu-west-1: 79ms
  us-east-1 - eu-central-1: 92ms
  us-east-1 - ap-northeast-1: 146ms
  us-east-1 - ap-southeast-1: 211ms
  eu-west-1 - ap-southeast-1: 181ms
  eu-west-1 - us-west-2: 123.5ms
  us-west-2 - ap-northeast-1: 97ms
  ca-central-1 - us-east-1: 14.5ms
  ca-central-1 - us-east-2: 24.5ms
  ca-central-1 - us-west-2: 60ms
  eu-north-1 - eu-central-1: 22ms
  eu-north-1 - eu-west-1: 41.5ms
  eu-north-1 - eu-west-2: 32.5ms
  eu-north-1 - eu-west-3: 30ms
  ap-south-1 - ap-southeast-1: 56ms
  ap-south-1 - ap-northeast-1: 124.5ms
  ap-south-1 - ap-northeast-2: 125ms
  ap-south-1 - ap-northeast-3: 131ms
  ap-southeast-1 - ap-northeast-1: 68.5ms
  ap-southeast-1 - ap-northeast-2: 69.5ms
  ap-southeast-1 - ap-northeast-3: 75ms
