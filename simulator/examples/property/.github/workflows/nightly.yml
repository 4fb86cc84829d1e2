# Each night has a new seed. A rerun of a job keeps its seed.
name: Nightly search
on:
  schedule:
    - cron: '17 2 * * *'
  workflow_dispatch:
permissions:
  contents: read
jobs:
  nightly:
    runs-on: ubuntu-latest
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-java@v6
        with: {distribution: temurin, java-version: 25, cache: maven}
      - name: Install Maven 3.10
        run: |
          curl -fsSL https://archive.apache.org/dist/maven/maven-3/3.10.3/binaries/apache-maven-3.10.3-bin.tar.gz | tar -xz -C "$RUNNER_TEMP"
          echo "$RUNNER_TEMP/apache-maven-3.10.3/bin" >> "$GITHUB_PATH"
      - name: Install dsqlsim
        env:
          DSQLSIM_REPOSITORY: ${{ secrets.DSQLSIM_REPOSITORY }}
          DSQLSIM_REF: ${{ vars.DSQLSIM_REF }}
        run: |
          git clone "$DSQLSIM_REPOSITORY" .dsqlsim-source
          git -C .dsqlsim-source checkout "$DSQLSIM_REF"
          mvn -f .dsqlsim-source -q -Dquick -DskipTests install
      # The time limit is on this step, so that the next one still runs.
      - run: mvn -B test -Dtest=NightlySearch -Dtries=500 -Dseed="$GITHUB_RUN_ID"
        timeout-minutes: 120
      - uses: actions/upload-artifact@v7
        if: failure()
        with: {name: counterexamples, path: target/dsqlsim, if-no-files-found: ignore}
