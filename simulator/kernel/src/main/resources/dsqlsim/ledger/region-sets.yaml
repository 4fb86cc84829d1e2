# The regions with multi-region DSQL clusters, by continent. Any three of them can form a cluster, on any continents
# (AWS Backup developer guide, Aurora DSQL backups). A set only determines the default witness.
#
#   documented   regions that AWS documents as freely combinable
#   assumed      optional: regions that are treated as members without documentation
#
# <availability> refers to a source in ledger.yaml.

North America:
  documented: us-east-1, us-east-2, us-west-2, ca-central-1, ca-west-1
  source: <availability>

Europe:
  documented: eu-west-1, eu-west-2, eu-west-3, eu-central-1, eu-north-1, eu-south-2
  source: <availability>

Asia Pacific:
  documented: ap-northeast-1, ap-northeast-2, ap-northeast-3, ap-south-1, ap-southeast-1, ap-east-1
  source: <availability>

# Regions with DSQL that are in no set.
single-region:
  documented: ap-southeast-2, ap-southeast-4, sa-east-1
  source: <availability>
