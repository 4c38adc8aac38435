# Two jobs explore a test in Node.js, each with half of the cases. A third job prints one summary, and fails if a job has found a bug or is missing.
# Copy this file to .github/workflows/, and copy testkit-standalone.jar to the folder of your tests.
# For tests in Java, explore with: mvn -B test -Dembeddedcluster.explore=true -Dembeddedcluster.explore.shard=${{ matrix.shard }}/2
# and upload target/surefire-reports instead.
name: explore
on: push
jobs:
  explore:
    runs-on: ubuntu-latest
    timeout-minutes: 15
    strategy:
      fail-fast: false
      matrix:
        shard: [1, 2]
    steps:
      - uses: actions/checkout@v4
      - name: Install the client
        run: npm install kafkajs
      - run: java -jar testkit-standalone.jar explore --brokers 3 --topic orders --parallel 4 --shard ${{ matrix.shard }}/2 -- node order.js
      - uses: actions/upload-artifact@v4
        if: always()
        with:
          name: shard-${{ matrix.shard }}
          path: exploration
  merge:
    needs: explore
    if: always()
    runs-on: ubuntu-latest
    timeout-minutes: 5
    steps:
      - uses: actions/checkout@v4
      - uses: actions/download-artifact@v4
        with:
          path: exploration
      - run: java -jar testkit-standalone.jar merge exploration
