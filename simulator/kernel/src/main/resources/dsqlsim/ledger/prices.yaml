# List prices that differ from those of us-east-1, which ledger.yaml holds. Each field replaces the parameter cost.FIELD.
# A price that is missing here stays that of us-east-1, and the cost estimate says so.

ap-northeast-1:
  dpu-price: 10
  dsql-storage-price: 0.40
  acu-price: 0.15
  aurora-storage-price: 0.12
  source: AWS Price List API, October 2026 (read in quotation)

ap-northeast-2:
  dpu-price: 10
  dsql-storage-price: 0.40
  acu-price: 0.20
  aurora-io-price: 0.24
  source: one user's bill of September 2026 (github.com/roboco-io/dsql-experiments); storage second hand

eu-north-1:
  dpu-price: 9.5
  dsql-storage-price: 0.36
  source: AWS Price List API, 2026 (read in quotation)

eu-west-1:
  dpu-price: 9.5
  dsql-storage-price: 0.36
  source: Aurora DSQL pricing (second hand)
