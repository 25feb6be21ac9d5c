# The same acceptance tests on K3s itself: three virtual machines with K3s's own installer, and ./verify --k3s pointed at them.
# Written for forks; it has not run where Muster is developed.
name: K3s
on:
  workflow_dispatch:
    inputs:
      channel:
        description: K3s's release channel, such as stable or v1.34
        default: stable
  schedule:
    - cron: "17 3 * * 1"
permissions:
  contents: read
concurrency:
  group: k3s
jobs:
  acceptance:
    runs-on: ubuntu-24.04
    timeout-minutes: 300
    env:
      CHANNEL: ${{ inputs.channel || 'stable' }}
    steps:
      - uses: actions/checkout@11d5960a326750d5838078e36cf38b85af677262 # v4.4.0
      - uses: actions/setup-java@cf277c60eb25467037889841efdb72551f06f6c3 # v4.9.1
        with:
          distribution: temurin
          java-version: "25"
          cache: maven
      - name: Virtual machines
        uses: canonical/setup-lxd@54a5806e490d92e207b57183cf111ed54bbdeff4 # v0.1.2
      - name: Three servers
        run: |
          set -eu
          ssh-keygen -q -t ed25519 -N '' -f "$HOME/.ssh/cluster"
          for node in n1 n2 n3; do
              lxc launch images:debian/12/cloud "$node" --vm -c limits.cpu=2 -c limits.memory=3GiB -c user.user-data="#cloud-config
          disable_root: false
          packages: [openssh-server, curl, nftables, iproute2, procps]
          users:
            - name: root
              ssh_authorized_keys: [$(cat "$HOME/.ssh/cluster.pub")]"
          done
          address() { lxc list "$1" -f csv -c 4 | sed -n 's/^"*\([0-9.]*\) (\(enp\|eth\).*/\1/p' | head -n 1; }
          for node in n1 n2 n3; do
              timeout 600 sh -c "until lxc exec $node -- cloud-init status --wait; do sleep 5; done"
              printf 'Host %s\n  HostName %s\n  User root\n  IdentityFile %s\n  StrictHostKeyChecking accept-new\n' \
                  "$node" "$(address "$node")" "$HOME/.ssh/cluster" >>"$HOME/.ssh/servers"
          done
          token=$(openssl rand -hex 16)
          install() { # NODE FLAGS…
              node=$1
              shift
              lxc exec "$node" -- sh -c "curl -sfL https://get.k3s.io | \
                  INSTALL_K3S_CHANNEL=$CHANNEL K3S_TOKEN=$token sh -s - server --node-name $node --disable traefik $*"
          }
          first=$(address n1)
          install n1 --cluster-init
          install n2 --server "https://$first:6443"
          install n3 --server "https://$first:6443"
          lxc exec n1 -- cat /etc/rancher/k3s/k3s.yaml | sed "s/127.0.0.1/$first/" >"$HOME/kubeconfig"
          chmod 600 "$HOME/kubeconfig"
          timeout 300 sh -c 'until [ "$(lxc exec n1 -- k3s kubectl get nodes \
              -o jsonpath="{.items[*].status.conditions[?(@.type==\"EtcdIsVoter\")].status}")" = "True True True" ]; do sleep 5; done'
          lxc exec n1 -- k3s etcd-snapshot save
      # Ubuntu denies an ordinary user the namespaces that a lab needs.
      - name: Allow user namespaces
        run: sudo sysctl -w kernel.apparmor_restrict_unprivileged_userns=0
      - name: Verify
        run: |
          sudo apt-get install -y -q systemd-container debootstrap # for a lab of K3s servers
          lxc file pull n1/usr/local/bin/k3s "$HOME/k3s"
          sudo env JAVA_HOME="$JAVA_HOME" PATH="$PATH" \
              MUSTER_TEST_KUBECONFIG="$HOME/kubeconfig" MUSTER_TEST_CONTEXT=default \
              MUSTER_TEST_SSH_CONFIG="$HOME/.ssh/servers" MUSTER_TEST_NODE=n1 \
              MUSTER_TEST_K3S="$HOME/k3s" ./verify --k3s --install
      - name: What the servers say
        if: failure()
        run: |
          for node in n1 n2 n3; do
              echo "== $node"
              lxc exec "$node" -- journalctl -u k3s -n 200 --no-pager || true
          done
      - uses: actions/upload-artifact@ea165f8d65b6e75b540449e92b4886f43607fa02 # v4.6.2
        if: always()
        with:
          name: logs
          path: |
            cli/target/k3s-result.txt
            cli/target/*.log
            **/target/surefire-reports/**/*.txt
