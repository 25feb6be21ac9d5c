# The README's test command, for every push. Written for forks; it has not run where Muster is developed.
name: Verify
on:
  push:
  pull_request:
permissions:
  contents: read
concurrency:
  group: verify-${{ github.ref }}
  cancel-in-progress: true
jobs:
  verify:
    runs-on: ubuntu-24.04
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@11d5960a326750d5838078e36cf38b85af677262 # v4.4.0
      - uses: actions/setup-java@cf277c60eb25467037889841efdb72551f06f6c3 # v4.9.1
        with:
          distribution: temurin
          java-version: "25"
          cache: maven
      # Ubuntu denies an ordinary user the namespaces that a lab needs.
      - name: Allow user namespaces
        run: sudo sysctl -w kernel.apparmor_restrict_unprivileged_userns=0
      # Root may install the packages. It uses the runner's Maven repository, which is cached.
      - name: Verify
        run: sudo env JAVA_HOME="$JAVA_HOME" PATH="$PATH" MAVEN_OPTS="-Dmaven.repo.local=$HOME/.m2/repository" ./verify --install
      - uses: actions/upload-artifact@ea165f8d65b6e75b540449e92b4886f43607fa02 # v4.6.2
        if: failure()
        with:
          name: logs
          path: |
            cli/target/*.log
            **/target/surefire-reports/**/*.txt
