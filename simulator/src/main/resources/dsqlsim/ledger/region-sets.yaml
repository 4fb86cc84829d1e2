# Region sets. The two regions and the witness of a DSQL cluster must belong to the same set.
#
#   documented   regions that AWS documents as freely combinable
#   assumed      regions that have or will have multi-region clusters, with unpublished peers; treated as members
#
# <availability> refers to a source in ledger.yaml.

North America:
  documented: us-east-1, us-east-2, us-west-2
  assumed: ca-central-1, ca-west-1
  source: <availability>; AWS Config's rule dsql-cluster-multi-region-replication-enabled (2026) for those in Canada

Europe:
  documented: eu-west-1, eu-west-2, eu-west-3, eu-central-1
  assumed: eu-north-1, eu-south-2
  source: <availability>; release notes of 31 July 2026 for eu-north-1 and eu-south-2

Asia Pacific:
  documented: ap-northeast-1, ap-northeast-2, ap-northeast-3
  assumed: ap-south-1, ap-southeast-1
  source: <availability>; release notes of 31 July 2026 for ap-south-1 and ap-southeast-1
