# The property has a fixed seed, so only these files and DSQLSIM_REF determine its verdict.
name: Resilience gate
on:
  push:
    paths: ['src/test/resources/*.yaml', src/test/java/ResilienceTest.java, pom.xml, .github/workflows/gate.yml]
  pull_request:
    paths: ['src/test/resources/*.yaml', src/test/java/ResilienceTest.java, pom.xml, .github/workflows/gate.yml]
  workflow_dispatch:
permissions:
  contents: read
jobs:
  gate:
    runs-on: ubuntu-latest
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-java@v6
        with: {distribution: temurin, java-version: 17, cache: maven}
      - name: Install dsqlsim
        env:
          DSQLSIM_REPOSITORY: ${{ vars.DSQLSIM_REPOSITORY }}
          DSQLSIM_REF: ${{ vars.DSQLSIM_REF }}
        run: |
          git clone "$DSQLSIM_REPOSITORY" .dsqlsim-source
          git -C .dsqlsim-source checkout "$DSQLSIM_REF"
          mvn -f .dsqlsim-source -q -Dquick -DskipTests install
      # The time limit is on this step, so that the next one still runs.
      - run: mvn -B test
        timeout-minutes: 30
      - uses: actions/upload-artifact@v7
        if: failure()
        with: {name: counterexamples, path: target/dsqlsim, if-no-files-found: ignore}
