# Prometheus alert rules for Otento nodes. docs/how-to/monitor.md explains how to load them and how to respond.
# The rules expect one scrape job for each cluster, with a name that starts with "otento".
groups:
  - name: otento
    rules:
      - alert: OtentoNoLeader
        # The second operand keeps the alert firing when no node can be scraped.
        expr: (max by (job) (otento_raft_is_leader) or 0 * max by (job) (up{job=~"otento.*"})) == 0
        for: 1m
        labels: { severity: critical }
        annotations:
          summary: "Cluster {{ $labels.job }} has no leader and cannot commit transactions."

      - alert: OtentoNodeHalted
        expr: otento_halted == 1
        labels: { severity: critical }
        annotations:
          summary: "Node {{ $labels.instance }} has stopped applying blocks. Run otento status for the cause."

      - alert: OtentoNodeDown
        expr: up{job=~"otento.*"} == 0
        for: 2m
        labels: { severity: warning }
        annotations:
          summary: "Prometheus cannot reach node {{ $labels.instance }}."

      - alert: OtentoNodeNotReady
        expr: otento_ready == 0
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: "Node {{ $labels.instance }} is not ready. Run otento status for the cause."

      - alert: OtentoLeaderIneligible
        expr: otento_leader_ineligible == 1
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: "Node {{ $labels.instance }} cannot lead because of a problem with its {{ $labels.reason }}."

      - alert: OtentoRaftLogRepairing
        expr: otento_raft_log_repairing == 1
        for: 1m
        labels: { severity: warning }
        annotations:
          summary: "The Raft log of node {{ $labels.instance }} is corrupt and not yet repaired. Check its disk."

      - alert: OtentoPeerLagging
        # Only the leader knows the lag. The other nodes report 0.
        expr: max by (job, peer) (otento_raft_peer_lag_entries) > 100
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: "Member {{ $labels.peer }} of {{ $labels.job }} is more than 100 log entries behind the leader."

      - alert: OtentoFrequentLeaderChanges
        expr: max by (job) (increase(otento_raft_leader_changes_total[15m])) > 5
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: "The leader of {{ $labels.job }} has changed more than five times in 15 minutes."

      - alert: OtentoOldBlocksStalled
        expr: otento_missing_blocks > 0 and changes(otento_missing_blocks[10m]) == 0
        for: 10m
        labels: { severity: warning }
        annotations:
          summary: "Node {{ $labels.instance }} lacks old blocks and is not downloading them."

  # These rules use the metrics of `otento archive --attest.metrics`. Give its scrape job a name that does not start with "otento".
  - name: otento-publisher
    rules:
      - alert: OtentoWitnessDown
        # A witness that needs longer than --attest.timeout counts as down.
        expr: otento_publisher_witness_up == 0
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: "Witness {{ $labels.witness }} is down or slow, and does not cosign checkpoints. Payments are not affected."

      - alert: OtentoWitnessConflict
        expr: otento_publisher_witness_conflict == 1
        labels: { severity: critical }
        annotations:
          summary: "Witness {{ $labels.witness }} has cosigned a history that the archive does not continue."

      - alert: OtentoMemberConflict
        expr: otento_publisher_member_conflict == 1
        labels: { severity: critical }
        annotations:
          summary: "Member {{ $labels.member }} has other blocks than the archive."

      - alert: OtentoArchiveConflict
        expr: otento_publisher_archive_conflict == 1
        labels: { severity: critical }
        annotations:
          summary: "The archive of publisher {{ $labels.instance }} has lost or changed blocks."

      - alert: OtentoCheckpointStale
        # The last known value keeps the alert firing for a day after the publisher has exited.
        expr: time() - max by (job) (max_over_time(otento_publisher_checkpoint_timestamp_seconds[1d])) > 600
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: "Publisher {{ $labels.job }} has published no checkpoint for a quarter of an hour."
