# Runs the two commands of the README on each operating system. This workflow has not run on GitHub yet.
name: readme
on: [push, pull_request]
permissions:
  contents: read
jobs:
  readme:
    strategy:
      fail-fast: false
      matrix:
        os: [ubuntu-latest, windows-latest, macos-latest]
    runs-on: ${{ matrix.os }}
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@v4
      - uses: actions/setup-java@v4
        with: { distribution: temurin, java-version: 25, cache: maven }
      - run: mvn package -Ddemo -pl testkit-core -am && java -jar testkit-core/target/testkit-standalone.jar demo
      # Our tests explore wrong applications on purpose, so their finds do not belong into the summary of the job.
      - run: GITHUB_STEP_SUMMARY= mvn -B verify
        shell: bash
