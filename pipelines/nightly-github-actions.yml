# Explores all tests each night. Save this file as .github/workflows/explore.yml.
# The cache lets the next night go on with the untried faults. The artifact has an HTML page for each bug.
name: explore
on:
  schedule:
    - cron: "17 2 * * *"
  workflow_dispatch:
permissions:
  contents: read
jobs:
  explore:
    runs-on: ubuntu-latest
    timeout-minutes: 60
    steps:
      - uses: actions/checkout@v4
      - uses: actions/setup-java@v4
        with: { distribution: temurin, java-version: 25, cache: maven }
      - uses: actions/cache/restore@v4
        with:
          path: "**/target/surefire-reports/*.exploration.json"
          key: explored-${{ github.run_id }}
          restore-keys: explored-
      - run: >-
          mvn -B verify
          -Dembeddedcluster.explore=true
          -Dembeddedcluster.explore.minutes=30
          -Dembeddedcluster.explore.seconds=300
      - uses: actions/cache/save@v4
        if: always()
        with:
          path: "**/target/surefire-reports/*.exploration.json"
          key: explored-${{ github.run_id }}
      - uses: actions/upload-artifact@v4
        if: failure()
        with:
          name: bugs
          path: "**/target/surefire-reports/*.html"
