# Unit tests of alerts.yml, for `promtool test rules`. Each test checks one time without the alert and one time with it.
rule_files: [alerts.yml]
evaluation_interval: 1m
tests:
  - name: A short election does not fire, and a lasting one does
    interval: 1m
    input_series:
      - { series: 'otento_raft_is_leader{job="otento", instance="node1"}', values: 1 0 1 1 0x5 }
      - { series: 'otento_raft_is_leader{job="otento", instance="node2"}', values: 0x9 }
    alert_rule_test:
      - { alertname: OtentoNoLeader, eval_time: 3m, exp_alerts: [] }
      - alertname: OtentoNoLeader
        eval_time: 6m
        exp_alerts:
          - exp_labels: { job: otento, severity: critical }
            exp_annotations:
              summary: Cluster otento has no leader and cannot commit transactions.

  - name: A cluster whose nodes are all down has no leader
    interval: 1m
    input_series:
      - { series: 'up{job="otento", instance="node1"}', values: 1 1 0x5 }
      - { series: 'otento_raft_is_leader{job="otento", instance="node1"}', values: 1 1 stale }
    alert_rule_test:
      - { alertname: OtentoNoLeader, eval_time: 1m, exp_alerts: [] }
      - alertname: OtentoNoLeader
        eval_time: 4m
        exp_alerts:
          - exp_labels: { job: otento, severity: critical }
            exp_annotations:
              summary: Cluster otento has no leader and cannot commit transactions.

  - name: A halted node fires at once
    interval: 1m
    input_series:
      - { series: 'otento_halted{job="otento", instance="node1"}', values: 0 0 1 }
    alert_rule_test:
      - { alertname: OtentoNodeHalted, eval_time: 1m, exp_alerts: [] }
      - alertname: OtentoNodeHalted
        eval_time: 2m
        exp_alerts:
          - exp_labels: { job: otento, instance: node1, severity: critical }
            exp_annotations:
              summary: Node node1 has stopped applying blocks. Run otento status for the cause.

  - name: A restart and other jobs do not count as a node that is down
    interval: 1m
    input_series:
      - { series: 'up{job="otento", instance="node1"}', values: 1 0 1 0x5 }
      - { series: 'up{job="other", instance="other"}', values: 0x9 }
    alert_rule_test:
      - { alertname: OtentoNodeDown, eval_time: 2m, exp_alerts: [] }
      - alertname: OtentoNodeDown
        eval_time: 6m
        exp_alerts:
          - exp_labels: { job: otento, instance: node1, severity: warning }
            exp_annotations:
              summary: Prometheus cannot reach node node1.

  - name: A node that stays unready fires
    interval: 1m
    input_series:
      - { series: 'otento_ready{job="otento", instance="node1"}', values: 0x9 }
      - { series: 'otento_ready{job="otento", instance="node2"}', values: 0 0 1x7 }
    alert_rule_test:
      - { alertname: OtentoNodeNotReady, eval_time: 4m, exp_alerts: [] }
      - alertname: OtentoNodeNotReady
        eval_time: 6m
        exp_alerts:
          - exp_labels: { job: otento, instance: node1, severity: warning }
            exp_annotations:
              summary: Node node1 is not ready. Run otento status for the cause.

  - name: An ineligible node is reported with its reason
    interval: 1m
    input_series:
      - { series: 'otento_leader_ineligible{job="otento", instance="node1", reason="disk"}', values: 1x9 }
      - { series: 'otento_leader_ineligible{job="otento", instance="node1", reason="clock"}', values: 0x9 }
    alert_rule_test:
      - { alertname: OtentoLeaderIneligible, eval_time: 4m, exp_alerts: [] }
      - alertname: OtentoLeaderIneligible
        eval_time: 6m
        exp_alerts:
          - exp_labels: { job: otento, instance: node1, reason: disk, severity: warning }
            exp_annotations:
              summary: Node node1 cannot lead because of a problem with its disk.

  - name: A log repair that lasts fires
    interval: 1m
    input_series:
      - { series: 'otento_raft_log_repairing{job="otento", instance="node1"}', values: 0 1x5 }
    alert_rule_test:
      - { alertname: OtentoRaftLogRepairing, eval_time: 1m, exp_alerts: [] }
      - alertname: OtentoRaftLogRepairing
        eval_time: 3m
        exp_alerts:
          - exp_labels: { job: otento, instance: node1, severity: warning }
            exp_annotations:
              summary: The Raft log of node node1 is corrupt and not yet repaired. Check its disk.

  - name: The leader's view of a member's lag counts
    interval: 1m
    input_series:
      - { series: 'otento_raft_peer_lag_entries{job="otento", instance="node1", peer="3"}', values: 200+50x9 }
      - { series: 'otento_raft_peer_lag_entries{job="otento", instance="node2", peer="3"}', values: 0x9 }
    alert_rule_test:
      - { alertname: OtentoPeerLagging, eval_time: 4m, exp_alerts: [] }
      - alertname: OtentoPeerLagging
        eval_time: 6m
        exp_alerts:
          - exp_labels: { job: otento, peer: "3", severity: warning }
            exp_annotations:
              summary: Member 3 of otento is more than 100 log entries behind the leader.

  - name: One rolling restart does not count as frequent leader changes
    interval: 1m
    input_series:
      - { series: 'otento_raft_leader_changes_total{job="otento", instance="node1"}', values: 1+1x3 4x20 5+1x20 }
    alert_rule_test:
      - { alertname: OtentoFrequentLeaderChanges, eval_time: 20m, exp_alerts: [] }
      - alertname: OtentoFrequentLeaderChanges
        eval_time: 40m
        exp_alerts:
          - exp_labels: { job: otento, severity: warning }
            exp_annotations:
              summary: The leader of otento has changed more than five times in 15 minutes.

  - name: A download of old blocks fires only when it stops
    interval: 1m
    input_series:
      - { series: 'otento_missing_blocks{job="otento", instance="node1"}', values: 900-10x20 700x30 }
      - { series: 'otento_missing_blocks{job="otento", instance="node2"}', values: 0x50 }
    alert_rule_test:
      - { alertname: OtentoOldBlocksStalled, eval_time: 20m, exp_alerts: [] }
      - alertname: OtentoOldBlocksStalled
        eval_time: 45m
        exp_alerts:
          - exp_labels: { job: otento, instance: node1, severity: warning }
            exp_annotations:
              summary: Node node1 lacks old blocks and is not downloading them.

  - name: A witness fires only when it stays down, and a conflict fires at once
    interval: 1m
    input_series:
      - { series: 'otento_publisher_witness_up{job="publisher", instance="p1", witness="w1"}', values: 1 0 0 1x7 0x10 }
      - { series: 'otento_publisher_witness_conflict{job="publisher", instance="p1", witness="w1"}', values: 0x9 1 }
      - { series: 'otento_publisher_member_conflict{job="publisher", instance="p1", member="node2"}', values: 0x9 1 }
      - { series: 'otento_publisher_archive_conflict{job="publisher", instance="p1"}', values: 0x9 1 }
    alert_rule_test:
      - { alertname: OtentoWitnessDown, eval_time: 2m, exp_alerts: [] }
      - { alertname: OtentoWitnessConflict, eval_time: 9m, exp_alerts: [] }
      - alertname: OtentoWitnessDown
        eval_time: 17m
        exp_alerts:
          - exp_labels: { job: publisher, instance: p1, witness: w1, severity: warning }
            exp_annotations:
              summary: Witness w1 is down or slow, and does not cosign checkpoints. Payments are not affected.
      - alertname: OtentoWitnessConflict
        eval_time: 10m
        exp_alerts:
          - exp_labels: { job: publisher, instance: p1, witness: w1, severity: critical }
            exp_annotations:
              summary: Witness w1 has cosigned a history that the archive does not continue.
      - alertname: OtentoMemberConflict
        eval_time: 10m
        exp_alerts:
          - exp_labels: { job: publisher, instance: p1, member: node2, severity: critical }
            exp_annotations:
              summary: Member node2 has other blocks than the archive.
      - alertname: OtentoArchiveConflict
        eval_time: 10m
        exp_alerts:
          - exp_labels: { job: publisher, instance: p1, severity: critical }
            exp_annotations:
              summary: The archive of publisher p1 has lost or changed blocks.

  - name: A publisher that has exited counts as stale
    interval: 1m
    input_series:
      - { series: 'otento_publisher_checkpoint_timestamp_seconds{job="publisher", instance="p1"}', values: 0+60x20 }
    alert_rule_test:
      - { alertname: OtentoCheckpointStale, eval_time: 30m, exp_alerts: [] }
      - alertname: OtentoCheckpointStale
        eval_time: 40m
        exp_alerts:
          - exp_labels: { job: publisher, severity: warning }
            exp_annotations:
              summary: Publisher publisher has published no checkpoint for a quarter of an hour.
