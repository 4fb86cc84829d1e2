# Set DSQLSIM_REPOSITORY as a masked variable. Do not protect it, because merge requests need it.
.dsqlsim:
  image: maven:3.10-eclipse-temurin-25
  before_script:
    - git clone "$DSQLSIM_REPOSITORY" .dsqlsim-source
    - git -C .dsqlsim-source checkout "$DSQLSIM_REF"
    - mvn -f .dsqlsim-source -q -Dquick -DskipTests install
  # A job that reaches its own time limit uploads nothing, so each script has a shorter one.
  artifacts:
    when: always
    paths: [target/dsqlsim]
    reports: {junit: target/surefire-reports/TEST-*.xml}

# Only the merge request pipeline guards the merge, so run your other jobs in it too.
gate:
  extends: .dsqlsim
  timeout: 45m
  rules:
    - if: $CI_PIPELINE_SOURCE == "merge_request_event"
  script:
    - timeout 30m mvn -B test

# Each scheduled pipeline has a new seed. A retry of a job keeps its seed.
nightly:
  extends: .dsqlsim
  timeout: 135m
  rules:
    - if: $CI_PIPELINE_SOURCE == "schedule"
  script:
    - timeout 120m mvn -B test -Dtest=NightlySearch -Dtries=500 -Dseed="$CI_PIPELINE_ID"
